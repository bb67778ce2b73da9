package dev.glomers.check.guess;

import dev.glomers.guest.process.StderrFilter;
import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.session.nodes.RealProcesses;
import dev.glomers.session.project.ProjectFiles;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.workload.evidence.ProtocolViolation.Exited;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Starts a script that the user has not named in a copy of the project, to see whether it is safe
 * to run in the project itself. A generator of nodes shows the protocol just as a node does, but
 * overwrites the files beside it. A script that answers {@code init} is a node, and may keep files
 * of its own.
 */
public final class DryRun implements Trace {
  /** Starts a script in a copy of a project, as {@link DryRun#run} does. */
  public interface Runner {
    Result run(Path root, UserProgram script) throws IOException;
  }

  /**
   * What a script has done in the copy of its project.
   *
   * @param isSafe whether the script has answered {@code init}, or has left the user's files alone
   * @param isTool whether it has written files and exited with status 0. Any other script that is
   *     not safe may be a broken node.
   * @param exit describes the end of a script that is not safe, with the last lines of its stderr
   */
  public record Result(boolean isSafe, boolean isTool, String exit) {
    static final Result SAFE = new Result(/* isSafe= */ true, /* isTool= */ false, "");
  }

  private static final OfficialTest ONLY_INIT =
      OfficialTest.of("echo").nodeCount(1).rate(0).with(TestOption.HEAL, "none").build();

  /** A larger file is copied as an empty one, which still shows whether the script writes it. */
  private static final long MAX_COPIED_BYTES = 1 << 20;

  private volatile boolean hasAnsweredInit;

  private DryRun() {}

  /**
   * A hidden directory may hold a whole environment, so the first copy has none. It may also hold a
   * generator's templates, so a script that has not answered {@code init} starts again with them.
   */
  public static Result run(Path root, UserProgram script) throws IOException {
    List<Path> all = ProjectFiles.filesToCopy(root).files();
    List<Path> visible =
        all.stream().filter(file -> !("/" + root.relativize(file)).matches(".*/[.].*/.*")).toList();
    DryRun dryRun = new DryRun();
    Result result = dryRun.runInCopy(root, visible, script);
    return dryRun.hasAnsweredInit || visible.equals(all)
        ? result
        : dryRun.runInCopy(root, all, script);
  }

  private Result runInCopy(Path root, List<Path> files, UserProgram script) throws IOException {
    try (CleanupScope scope = CleanupScope.open()) {
      // The copy has a parent, so that a write beside the project is noticed too.
      Path parent = scope.newDirectory();
      Path copy = parent.resolve(String.valueOf(root.getFileName()));
      copyProject(root, files, copy);
      Path file = copy.resolve(root.relativize(script.path().toAbsolutePath().normalize()));
      FileSnapshot before = ProjectFiles.filesToCopy(parent);
      Run run;
      try (RealProcesses nodes =
          RealProcesses.build(new UserProgram(file, script.kind(), null, List.of()))) {
        run =
            nodes
                .runner(
                    simulation -> simulation.limitingMainPhase(Duration.ZERO), StderrFilter.NONE)
                .run(ONLY_INIT, /* seed= */ 1, this);
      } catch (UserError cannotStart) {
        Tasks.throwIfCanceled();
        return Result.SAFE; // The script's test reports the cause, with the user's own path.
      }
      List<Path> written = ProjectFiles.filesToCopy(parent).touchedSince(before);
      Optional<Exited> exit =
          run.anomalies().stream()
              .map(Anomaly::evidence)
              .filter(Exited.class::isInstance)
              .map(Exited.class::cast)
              .findFirst();
      boolean isTool = !written.isEmpty() && exit.isPresent() && exit.get().exitStatus() == 0;
      if (hasAnsweredInit || (!isTool && Collections.disjoint(written, before.files()))) {
        return Result.SAFE;
      }
      String end =
          exit.map(each -> each.summary() + "\n" + String.join("\n", each.stderr().context()))
              .orElse("");
      return new Result(/* isSafe= */ false, isTool, end.replace(copy + "/", ""));
    }
  }

  private static void copyProject(Path root, List<Path> files, Path copy) throws IOException {
    for (Path file : files) {
      Path target = copy.resolve(root.relativize(file));
      Files.createDirectories(target.getParent());
      boolean isSmallOrScript = Files.size(file) <= MAX_COPIED_BYTES || Files.isExecutable(file);
      if (isSmallOrScript && Files.isReadable(file)) {
        Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
      } else {
        Files.createFile(target);
      }
      // Without its packages, a script would fail before it shows what it does.
      Path packages = file.resolveSibling("node_modules");
      if (file.endsWith("package.json") && Files.isDirectory(packages)) {
        Files.createSymbolicLink(target.resolveSibling("node_modules"), packages);
      }
    }
  }

  @Override
  public void sent(long timeNanos, Packet packet) {
    if (Packet.isClient(packet.dest()) && packet.body().contains("init_ok")) {
      hasAnsweredInit = true;
    }
  }
}
