package dev.glomers.check.report;

import dev.glomers.check.ladder.Finding;
import dev.glomers.check.ladder.FindingFiles;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.selection.CheckOutcome;
import dev.glomers.check.selection.CheckResult;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.output.terminal.Browser;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.output.terminal.Stty;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.ExitStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a check after each save, and obeys the user's keys at any time.
 *
 * <p>The check runs on a thread of its own. That thread, the {@link SaveWatcher} and the keyboard
 * only post actions to a queue. The loop's thread runs these actions, and is the only one that uses
 * the fields.
 */
public final class WatchLoop {
  /** Runs one check, which an interrupt of its thread cancels. */
  public interface Checker {
    CheckOutcome check(boolean rerun) throws IOException;
  }

  /** A canceled check needs a moment to kill its processes. */
  private static final long MAX_WAIT_AFTER_CANCEL_MILLIS = 3000;

  /** The list of the keys and the cursor take this many lines below an explanation. */
  private static final int LINES_OF_KEYS = 4;

  private final Checker checker;
  private final Console out;
  private final FindingFiles files;
  private final BlockingQueue<Runnable> actions = new LinkedBlockingQueue<>();

  /** The thread of the check that is running, or null. */
  private @Nullable Thread running;

  /** The outcome of the latest check that has finished, or null if that check had none. */
  private @Nullable CheckOutcome outcome;

  private @Nullable HintGiver hints;
  private boolean hasQuit;

  /** The names of the parts whose tasks a screen has shown. */
  private final Set<String> introducedParts = new HashSet<>();

  public WatchLoop(Checker checker, Console out, FindingFiles files) {
    this.checker = checker;
    this.out = out;
    this.files = files;
  }

  /** Reports a changed file. Any thread may call this method. */
  public void onSave(Path file) {
    actions.add(() -> restart(file + " has changed.", /* rerun= */ false));
  }

  /** Reports a key. Any thread may call this method. */
  public void onKey(char key) {
    actions.add(() -> handleKey(key));
  }

  /** Runs until the user quits. The status is 2 if the latest check has not finished by then. */
  public ExitStatus run(boolean rerunAtFirst) throws InterruptedException {
    out.println(SaveWatcher.BANNER);
    startCheck(rerunAtFirst);
    while (!hasQuit) {
      actions.take().run();
    }
    ExitStatus status =
        running == null && outcome != null ? outcome.exitStatus() : ExitStatus.ERROR;
    cancelCheck();
    return status;
  }

  private void restart(String reason, boolean rerun) {
    cancelCheck();
    Layout layout = Layout.current().forProse();
    out.printSection(List.of("─".repeat(layout.width())));
    layout.item(reason).forEach(out::println);
    startCheck(rerun);
  }

  private void startCheck(boolean rerun) {
    FutureTask<CheckOutcome> check = new FutureTask<>(() -> checker.check(rerun));
    running =
        Tasks.newDaemon(
            "check",
            () -> {
              check.run();
              Thread thread = Thread.currentThread();
              actions.add(() -> onFinished(thread, check));
            });
    running.start();
  }

  private void cancelCheck() {
    if (running != null) {
      running.interrupt();
      try {
        running.join(MAX_WAIT_AFTER_CANCEL_MILLIS);
      } catch (InterruptedException e) {
        throw Tasks.canceledBy(e);
      }
      running = null;
    }
  }

  private void onFinished(Thread thread, FutureTask<CheckOutcome> check) {
    if (!thread.equals(running)) {
      return; // The check was canceled, so its result may be about older files.
    }
    running = null;
    try {
      outcome = Tasks.await(check);
    } catch (IOException | RuntimeException e) {
      // The next save may well repair the project.
      outcome = null;
      ErrorReport.print(e);
    }
    if (outcome instanceof CheckResult result) {
      // A build error has nothing to do with the task.
      Optional<String> part =
          result
              .focus()
              .filter(status -> !(status.result() instanceof PartResult.Untested))
              .map(status -> status.part().name());
      screen().print(result, part.isPresent() && introducedParts.add(part.get()));
    } else {
      screen().printKeysWithoutResult();
    }
  }

  private void handleKey(char key) {
    if (key == 'q') {
      hasQuit = true;
    } else if (key == 'r') {
      restart("Running all tests again.", /* rerun= */ true);
    } else if (outcome instanceof CheckResult result && show(key, result) && running == null) {
      screen().printKeys(result.focus());
    }
  }

  /** Prints what a key asks for, and returns false if the key means nothing now. */
  private boolean show(char key, CheckResult shown) {
    CheckReport report = new CheckReport(out, shown);
    if (key == 'p') {
      report.printTable();
      return true;
    } else if (shown.focus().isEmpty()) {
      return false;
    }
    PartStatus focus = shown.focus().get();
    switch (key) {
      case 'e' -> report.printExplanation(focus, Stty.rows() - LINES_OF_KEYS);
      case 't' -> report.printTaskAndRules(focus.part(), /* brokenRule= */ "");
      case 'h' -> printHint(focus);
      case 'd' -> focus.result().finding().ifPresent(finding -> openDiagram(focus, finding));
      default -> {
        return false;
      }
    }
    return true;
  }

  /** The hints go on where they stopped, as long as the failure calls for the same hints. */
  private void printHint(PartStatus focus) {
    HintGiver fromTheStart = new HintGiver(focus);
    if (hints == null || !hints.hasSameHintsAs(fromTheStart)) {
      hints = fromTheStart;
    }
    if (hints.hasNext()) {
      hints.takeNext().forEach(out::println);
    }
    if (!hints.hasNext()) {
      hints.describeWalkthrough().forEach(out::println);
    }
  }

  private void openDiagram(PartStatus focus, Finding finding) {
    try {
      Path page = files.writeDiagram(focus.part(), finding);
      out.printSection(List.of("The diagram is in " + page));
      Browser.open(page);
    } catch (IOException e) {
      ErrorReport.print(e);
    }
  }

  private WatchScreen screen() {
    return new WatchScreen(out, Layout.current(), Stty.rows());
  }
}
