package dev.glomers.check.selection;

import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.ladder.PartTester;
import dev.glomers.check.selection.PartStatus.Origin;
import dev.glomers.part.Part;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.ProgramSettings;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the tests of a part, unless the part's last pass still holds. A project may have gigabytes
 * of files, so the judge hashes them only if there is a pass to compare or to remember.
 *
 * @param reusesPass whether the check accepts the pass of an earlier check
 */
record PartJudge(
    Part part,
    ProgramSettings program,
    Assignment assignment,
    RememberedPasses passes,
    boolean reusesPass,
    PartTester tester,
    PartJudge.Tests tests)
    implements BuildPipeline.Judge {
  interface Tests {
    /**
     * Runs the tests of the part.
     *
     * @param change says why the part's last pass no longer holds, if that is the reason to run
     *     them
     */
    PartResult run(NodesUnderTest nodes, Optional<String> change) throws IOException;
  }

  @Override
  public ResultOfBuild judge(NodesUnderTest nodes) throws IOException {
    Optional<Inputs> inputs = assignment.inputsOf(part, program, nodes);
    Optional<Passed> last = passes.findLastPass(part, program);
    Optional<String> change = Optional.empty();
    if (reusesPass && last.isPresent() && inputs.isPresent()) {
      InputHashes hashes = passes.hash(part, inputs.get());
      if (passes.holds(part, program, hashes) && !isBrokenModule(nodes)) {
        return new ResultOfBuild(last.get(), Origin.UNCHANGED, Optional.of(hashes));
      }
      // The simulator and real processes have different inputs, so their difference says nothing.
      if (last.get().isSimulated() == (nodes instanceof NodesUnderTest.Simulated)) {
        change = Optional.of(passes.describeChange(part, program, hashes));
      }
    }
    PartResult result = tests.run(nodes, change);
    Optional<InputHashes> tested =
        result instanceof Passed && inputs.isPresent()
            ? hashTestedVersion(inputs.get(), nodes)
            : Optional.empty();
    return new ResultOfBuild(result, Origin.THIS_CHECK, tested);
  }

  /**
   * An unchanged module may ask for a file that has come or gone since its pass, or may compute the
   * name of a variable. Only a run shows what the module asks for.
   */
  private boolean isBrokenModule(NodesUnderTest nodes) throws IOException {
    boolean isModule = program.program().isPresent() && nodes instanceof NodesUnderTest.Simulated;
    return isModule && !tester.findBroken(Map.of(part, nodes)).isEmpty();
  }

  /** If a file was written during the tests, it is unknown which version they have tested. */
  private Optional<InputHashes> hashTestedVersion(Inputs before, NodesUnderTest nodes)
      throws IOException {
    InputHashes hashes = passes.hash(part, before);
    return assignment
        .inputsOf(part, program, nodes)
        .map(after -> passes.withUnknownFiles(hashes, after.files().touchedSince(before.files())));
  }

  /** Returns the part's last pass, which must exist, without a build or a test. */
  ResultOfBuild recallLastPass() throws IOException {
    Passed last = passes.findLastPass(part, program).orElseThrow();
    boolean isUnchanged =
        assignment
            .inputsWithoutBuild(program)
            .filter(inputs -> passes.holds(part, program, passes.hash(part, inputs)))
            .isPresent();
    return new ResultOfBuild(
        last, isUnchanged ? Origin.UNCHANGED : Origin.EARLIER_VERSION, Optional.empty());
  }

  /** Returns whether the last pass is of real processes whose known inputs are unchanged. */
  boolean needsSmokeTest() throws IOException {
    return reusesPass
        && passes.findLastPass(part, program).filter(pass -> !pass.isSimulated()).isPresent()
        && recallLastPass().origin() == Origin.UNCHANGED;
  }

  /** Keeps the last pass as the learner's progress, but lets it hold for no version. */
  void markLastPassAsOutdated() throws IOException {
    passes.record(part, program, recallLastPass());
  }
}
