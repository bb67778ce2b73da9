package dev.glomers.guest.rust;

import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.binary.WasmFunction;
import dev.glomers.guest.wasm.dwarf.DebugInfo;
import dev.glomers.workload.evidence.SourceLine;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the function and the source lines of the frames on V8's stacks. Any thread may use it. */
final class RustSymbols {
  /** The files of Rust's library, and of downloaded or vendored crates. */
  private static final Pattern FOREIGN_FILE =
      Pattern.compile(
          "^/(rustc|rust/deps|crates)/|(^|/)library/(std|core|alloc|panic_abort)/|/rustlib/"
              + "|/registry/src/|/git/checkouts/|/vendor/");

  private final WasmBinary module;
  private final Path workspace;
  private final Map<Integer, RustStack.Frame> framesByOffset = new HashMap<>();

  /** The module as the engine has it. Few runs need it, so it is read on demand. */
  private @Nullable WasmBinary edited;

  RustSymbols(WasmBinary module, Path workspace) {
    this.module = module;
    this.workspace = workspace;
  }

  /** Returns the frame of the instruction at an offset in the edited module. */
  synchronized RustStack.Frame frameAt(int functionIndex, int offset) {
    return framesByOffset.computeIfAbsent(offset, unused -> find(functionIndex, offset));
  }

  private RustStack.Frame find(int functionIndex, int offset) {
    if (edited == null) {
      edited = new WasmBinary(module.toByteArray());
    }
    WasmFunction original = module.function(functionIndex).orElse(null);
    // The functions that an edit has added have no address in the user's file.
    if (original == null || original.address() == 0) {
      return new RustStack.Frame("", List.of(), List.of());
    }
    int start = edited.codeSectionOffset() + edited.function(functionIndex).orElseThrow().address();
    List<SourceLine> lines = new DebugInfo(module).linesAt(original.address() + offset - start);
    List<SourceLine> ownLines = lines.stream().filter(this::isOwnCode).map(this::locate).toList();
    return new RustStack.Frame(original.name(), lines, ownLines);
  }

  boolean hasLines() {
    return module.readCustomSection(".debug_line").hasRemaining();
  }

  /** Returns the line at which a function of the node's own code begins. */
  synchronized Optional<SourceLine> firstLineOf(String mangledName) {
    return module.function(mangledName).stream()
        .flatMap(function -> new DebugInfo(module).linesAt(function.address()).stream())
        .filter(this::isOwnCode)
        .map(this::locate)
        .findFirst();
  }

  private boolean isOwnCode(SourceLine line) {
    return line.number() > 0
        && line.path().endsWith(".rs")
        && !FOREIGN_FILE.matcher(line.path()).find();
  }

  private SourceLine locate(SourceLine line) {
    return new SourceLine(workspace.resolve(line.path()).normalize().toString(), line.number());
  }
}
