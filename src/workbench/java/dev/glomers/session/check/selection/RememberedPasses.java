package dev.glomers.session.check.selection;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.part.Part;
import dev.glomers.session.check.ladder.Ladder;
import dev.glomers.session.check.ladder.PartResult.Passed;
import dev.glomers.session.check.selection.CheckRequest.Reuse;
import dev.glomers.session.check.selection.PartStatus.Origin;
import dev.glomers.session.check.selection.ProgressStore.Entry;
import dev.glomers.support.installation.BuildVersion;
import dev.glomers.support.text.Sha256;
import dev.glomers.sweep.Verdict;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides what the passes of earlier checks are worth today, and records new results. There are two
 * kinds of evidence that a program is unchanged:
 *
 * <ul>
 *   <li>Equal <em>sources</em> need no build, but prove nothing: the program may use a library or a
 *       file that the hash does not cover.
 *   <li>An equal <em>build</em> is proof if it was simulated, because a simulated node sees nothing
 *       but its module, its arguments and the test.
 * </ul>
 *
 * <p>The request decides which evidence spares a part its tests:
 *
 * <pre>
 * evidence                                PROBABLE  PROVEN  NONE
 * equal sources                           yes       no      no
 * program changes for the next part       yes       no      no
 * equal build, run as real processes      yes       no      no
 * equal build, simulated                  yes       yes     no
 * </pre>
 *
 * <p>Both hashes also cover the part's tests, the properties from outside the project, and the
 * version of Glomers.
 */
final class RememberedPasses implements BuildPipeline.PassFinder {
  private final ProgressStore store;
  private final Reuse reuse;
  private final Map<Part, String> testsByPart = new ConcurrentHashMap<>();

  RememberedPasses(ProgressStore store, Reuse reuse) {
    this.store = store;
    this.reuse = reuse;
  }

  /**
   * Returns whether a part's last pass is accepted without a build.
   *
   * @param isSuperseded whether the learner now changes the part's program for the next part
   */
  boolean acceptsWithoutBuild(ResultOfBuild pass, boolean isSuperseded) {
    return reuse == Reuse.PROBABLE && (isSuperseded || pass.origin() == Origin.SIMILAR_PROGRAM);
  }

  /** Returns whether a part's last result is of another program, and not of an earlier version. */
  boolean isOfAnotherProgram(Part part, String program) {
    String tested = store.find(part).map(Entry::program).orElse("");
    return !tested.isEmpty() && !tested.equals(program);
  }

  /** Returns the last pass of a part, however old it is. */
  Optional<ResultOfBuild> findLastPass(Part part, String sourcesHash) {
    return store
        .find(part)
        .flatMap(
            entry -> {
              boolean isUnchanged = entry.sourcesHash().equals(withTests(part, sourcesHash));
              Origin origin = isUnchanged ? Origin.SIMILAR_PROGRAM : Origin.EARLIER_VERSION;
              return entry.pass().map(pass -> new ResultOfBuild(pass, origin, Optional.empty()));
            });
  }

  @Override
  public Optional<ResultOfBuild> findPassOfBuild(Part part, String buildHash) {
    return store
        .find(part)
        .filter(entry -> entry.buildHash().equals(withTests(part, buildHash)))
        .flatMap(Entry::pass)
        .filter(this::acceptsSameBuild)
        .map(
            pass ->
                new ResultOfBuild(
                    pass,
                    pass.isSimulated() ? Origin.SAME_MODULE : Origin.SIMILAR_PROGRAM,
                    Optional.of(buildHash)));
  }

  private boolean acceptsSameBuild(Passed pass) {
    return switch (reuse) {
      case PROBABLE -> true;
      case PROVEN -> pass.isSimulated();
      case NONE -> false;
    };
  }

  /** Returns whether a part did not pass its last test, and its sources have changed since. */
  boolean isBeingWorkedOn(Part part, String sourcesHash) {
    return store
        .find(part)
        .filter(entry -> entry.pass().isEmpty())
        .filter(entry -> !entry.sourcesHash().equals(withTests(part, sourcesHash)))
        .isPresent();
  }

  /**
   * Records a result. A failure erases the part's pass. A result without a verdict keeps that pass
   * as the learner's progress, but makes it count as outdated.
   */
  void record(Part part, String program, String sourcesHash, ResultOfBuild tested) {
    Optional<Passed> earlier = store.find(part).flatMap(Entry::pass);
    if (tested.result().verdict() == Verdict.NO_VERDICT
        && earlier.isPresent()
        && !isOfAnotherProgram(part, program)) {
      store.put(part, Entry.of(program, /* sourcesHash= */ "", /* buildHash= */ "", earlier.get()));
    } else {
      String buildHash = tested.buildHash().map(hash -> withTests(part, hash)).orElse("");
      store.put(part, Entry.of(program, withTests(part, sourcesHash), buildHash, tested.result()));
    }
  }

  private String withTests(Part part, String hash) {
    String tests =
        testsByPart.computeIfAbsent(
            part,
            unused ->
                BuildVersion.text()
                    + new Ladder(part).describeSettings()
                    + part.givenProperties()
                    + part.overridden()
                    + CommandLineProperties.get());
    return Sha256.of(hash + tests);
  }
}
