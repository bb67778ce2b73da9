package dev.glomers.session.check.selection;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.part.Part;
import dev.glomers.session.check.ladder.Ladder;
import dev.glomers.session.check.ladder.PartResult.Passed;
import dev.glomers.session.check.selection.ProgressStore.Entry;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.support.installation.BuildVersion;
import dev.glomers.support.text.Sha256;
import dev.glomers.sweep.Verdict;
import java.util.Optional;

/**
 * The results of a project's earlier checks. A pass holds as long as the program's settings, its
 * {@link Inputs}, the part's tests and Glomers are the same. The results of a program that the
 * command line names are not remembered.
 */
final class RememberedPasses {
  private final Optional<ProgressStore> store;

  RememberedPasses(CacheDirectory directory, boolean isOfProject) {
    store = isOfProject ? Optional.of(new ProgressStore(directory)) : Optional.empty();
  }

  /** Returns the hash that a pass must have to hold. */
  static String hashOf(Part part, Inputs inputs) {
    return Sha256.of(
        inputs.build()
            + inputs.files().hash()
            + BuildVersion.text()
            + new Ladder(part).describeSettings()
            + part.givenProperties()
            + part.overridden()
            + CommandLineProperties.get());
  }

  /** Returns the last pass of a part, if it still holds. */
  Optional<Passed> findPass(Part part, ProgramSettings program, String hash) {
    return find(part, program).filter(entry -> entry.hash().equals(hash)).flatMap(Entry::pass);
  }

  /** Returns the last pass of a part, even if the pass is of an earlier version of the program. */
  Optional<Passed> findLastPass(Part part, ProgramSettings program) {
    return find(part, program).flatMap(Entry::pass);
  }

  private Optional<Entry> find(Part part, ProgramSettings program) {
    return store.flatMap(results -> results.find(part)).filter(entry -> entry.isOf(program));
  }

  /** Returns the verdict of a part's last test, whichever program that has tested. */
  Optional<Verdict> findLastVerdict(Part part) {
    return store.flatMap(results -> results.find(part)).map(Entry::verdict);
  }

  /**
   * Records a result. A failure erases the part's pass. A result without a verdict keeps that pass
   * as the learner's progress, but with a hash that matches nothing.
   */
  void record(Part part, ProgramSettings program, ResultOfBuild tested) {
    Optional<Passed> earlier = findLastPass(part, program);
    Entry entry =
        tested.result().verdict() == Verdict.NO_VERDICT && earlier.isPresent()
            ? Entry.of(program, /* hash= */ "", earlier.get())
            : Entry.of(program, tested.hash().orElse(""), tested.result());
    store.ifPresent(results -> results.put(part, entry));
  }
}
