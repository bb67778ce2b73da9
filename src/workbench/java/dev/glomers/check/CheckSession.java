package dev.glomers.check;

import dev.glomers.check.guess.DryRun;
import dev.glomers.check.ladder.FindingFiles;
import dev.glomers.check.ladder.LadderClimb;
import dev.glomers.check.report.CheckReport;
import dev.glomers.check.report.IdleWatcher;
import dev.glomers.check.report.LiveReport;
import dev.glomers.check.report.ProjectChanges;
import dev.glomers.check.report.SaveWatcher;
import dev.glomers.check.report.WatchLoop;
import dev.glomers.check.selection.BeanCheck;
import dev.glomers.check.selection.Check;
import dev.glomers.check.selection.CheckOutcome;
import dev.glomers.check.selection.CheckRequest;
import dev.glomers.check.selection.CheckResult;
import dev.glomers.check.selection.InstalledTools;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Keyboard;
import dev.glomers.session.StuckNodeGuard;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.beans.QuickBuild;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.index.StartMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One execution of {@code glomers check}. It connects the {@link Check} to this machine. */
public final class CheckSession {
  private final Console out = Console.stdout();
  private final WatchLoop.Checker checker;
  private final FindingFiles files;
  private final Duration searchTime;

  /** Takes the first look at the files whose saves start a new check. */
  private final QuickBuild.Work<ProjectChanges> watcher;

  private CheckSession(
      WatchLoop.Checker checker,
      FindingFiles files,
      Duration searchTime,
      QuickBuild.Work<ProjectChanges> watcher) {
    this.checker = checker;
    this.files = files;
    this.searchTime = searchTime;
    this.watcher = watcher;
  }

  /** Creates a session for the programs in the working directory, or for the named nodes. */
  public static CheckSession ofPrograms(
      TestSpec spec, boolean namesParts, Duration searchTime, StartMode mode) {
    Path directory = Path.of("").toAbsolutePath();
    CheckRequest request = CheckRequest.of(spec, namesParts, /* rerun= */ false);
    CacheDirectory cache = CacheDirectory.ofProject(ProjectFile.findRoot(directory));
    FindingFiles files =
        new FindingFiles(request.usesProject() ? Optional.of(cache) : Optional.empty());
    return new CheckSession(
        rerun ->
            Check.run(
                request.withRerun(rerun),
                directory,
                new InstalledTools(mode),
                DryRun::run,
                LadderClimb.tester(files, searchTime),
                new LiveReport(Console.stdout())),
        files,
        searchTime,
        () -> new SaveWatcher(() -> ProjectFile.findRoot(directory), request.namedProgram()));
  }

  /**
   * Creates a session for the beans of a Quarkus project.
   *
   * @param arguments the whole command line
   */
  public static CheckSession ofBeans(
      BeanProject project,
      TestSpec spec,
      boolean namesParts,
      Duration searchTime,
      List<String> arguments,
      StartMode mode) {
    FindingFiles files = new FindingFiles(Optional.of(CacheDirectory.ofProject(project.root())));
    BeanCheck check = new BeanCheck(project, spec, namesParts, arguments, mode);
    return new CheckSession(
        rerun ->
            check.run(
                rerun, LadderClimb.tester(files, searchTime), new LiveReport(Console.stdout())),
        files,
        searchTime,
        () -> SaveWatcher.ofBeans(project.root()));
  }

  /**
   * Checks once, and prints the results.
   *
   * @param hintCount how many hints to print for the first part that fails, or for the only part if
   *     it is weak
   */
  public ExitStatus run(boolean rerun, int hintCount) throws IOException {
    return StuckNodeGuard.run(
        () -> {
          CheckOutcome outcome = checker.check(rerun);
          if (outcome instanceof CheckResult result) {
            CheckReport report = new CheckReport(out, result);
            report.print(hintCount, searchTime, files.replaceKnownTasks(report.tasks()));
          }
          return outcome.exitStatus();
        });
  }

  /** Checks after each save until the user quits, and returns the status of the last check. */
  public ExitStatus watch(boolean rerunAtFirst) throws IOException {
    // The watcher takes its first look before the check does, so that it misses no save.
    ProjectChanges saves = watcher.run();
    IdleWatcher builds = new IdleWatcher(saves);
    WatchLoop loop = new WatchLoop(builds.pausedDuring(checker), out, files);
    SaveWatcher.start(saves, loop::onSave);
    SaveWatcher.start(builds, loop::onSave);
    Keyboard.listen(loop::onKey);
    return StuckNodeGuard.run(() -> loop.run(rerunAtFirst));
  }
}
