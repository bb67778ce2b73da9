package dev.glomers.session.nodes;

import dev.glomers.guest.go.GoPackage;
import dev.glomers.guest.jvm.JvmProgram;
import dev.glomers.guest.rust.CargoProject;
import dev.glomers.guest.source.CompilableSource;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.output.terminal.Progress;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.cleanup.CleanupScope;
import java.io.IOException;
import java.nio.file.Path;

/** Builds a user's program that is given as source, and shows the progress on stderr. */
final class ProgramBuilder {
  private ProgramBuilder() {}

  /** Builds a program for the simulator. */
  static WasmModule buildModule(UserProgram program) throws IOException {
    CompilableSource source = sourceOf(program);
    try (Progress progress = Progress.start(program.shortName())) {
      progress.show(source.buildCommand());
      return source.buildModule();
    }
  }

  /** Builds a program for this machine. */
  static Path buildExecutable(UserProgram program, CleanupScope scope) throws IOException {
    CompilableSource source = sourceOf(program);
    try (Progress progress = Progress.start(program.shortName())) {
      progress.show(source.buildCommand());
      return source.buildExecutable(scope);
    }
  }

  /** Builds a Java or Kotlin program, and returns the script that starts it. */
  static JvmProgram.Launcher buildLauncher(UserProgram program, JvmProgram source)
      throws IOException {
    try (Progress progress = Progress.start(program.shortName())) {
      progress.show(source.buildCommand());
      return source.buildLauncher(program.arguments());
    }
  }

  private static CompilableSource sourceOf(UserProgram program) throws IOException {
    return switch (program.kind()) {
      case GO -> new GoPackage(program.path());
      case CARGO -> new CargoProject(program.path(), program.binary());
      case FILE -> throw new IllegalArgumentException(program.path() + " is not source");
    };
  }
}
