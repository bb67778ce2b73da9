package dev.glomers.check.selection;

import dev.glomers.check.ladder.PartTester;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.beans.Fingerprint;
import dev.glomers.session.beans.FullBuild;
import dev.glomers.session.beans.ProjectCommands;
import dev.glomers.session.beans.QuickBuild;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.index.StartMode;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds a Quarkus project, and runs a {@link Check} of its beans. The build comes first, because
 * it also supplies the configuration that defines the parts.
 *
 * @param arguments the command line, for a check that the project's full build has to run
 */
public record BeanCheck(
    BeanProject project,
    TestSpec spec,
    boolean namesParts,
    List<String> arguments,
    StartMode mode) {
  public CheckOutcome run(boolean rerun, PartTester tester, Check.Listener listener)
      throws IOException {
    Fingerprint sources = Fingerprint.ofRun(project.root());
    if (new ProjectCommands(project, arguments, mode).hasCurrentClasses()) {
      return Check.runOnBeans(request(rerun), project, sources, mode, tester, listener);
    }
    try {
      return QuickBuild.runWith(
          project,
          () ->
              Check.runOnBeans(
                  request(rerun), project, sources, mode.withinQuickBuild(), tester, listener));
    } catch (QuickBuild.NotPossibleException e) {
      Notice.print(String.valueOf(e.getMessage()));
      return runInFullBuild(rerun);
    }
  }

  /** Looks up the parts, which needs the configuration of the built project. */
  private CheckRequest request(boolean rerun) {
    return CheckRequest.ofBeans(spec, namesParts, rerun);
  }

  private CheckOutcome runInFullBuild(boolean rerun) throws IOException {
    List<String> once = new ArrayList<>(arguments);
    once.removeAll(List.of("--watch", "--rerun"));
    if (rerun) {
      once.add("--rerun");
    }
    int code = new FullBuild(project).update().run(once);
    return new CheckOutcome.AlreadyPrinted(
        Stream.of(ExitStatus.values())
            .filter(status -> status.code() == code)
            .findFirst()
            .orElse(ExitStatus.ERROR));
  }
}
