package dev.glomers.check.ladder;

import dev.glomers.part.Figures;
import dev.glomers.sweep.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The result of checking one part. */
public sealed interface PartResult {
  Verdict verdict();

  /** Returns the measurements of the official test, if that test had no anomaly. */
  default Figures figures() {
    return Figures.NONE;
  }

  /** Returns the explanation of the failure or the weakness, if this check has made one. */
  default Optional<Finding> finding() {
    return Optional.empty();
  }

  /** Returns the result of the one program that a report explains. */
  default PartResult explained() {
    return this;
  }

  /**
   * The nodes have broken no rule of the challenge.
   *
   * @param verdict {@link Verdict#PASSED}, or {@link Verdict#INCONCLUSIVE}
   * @param basis a phrase that says how many runs have passed; empty for a remembered pass
   * @param isWeak whether the nodes have broken a rule of ours, have failed a harder test, or have
   *     a failure that no native run has confirmed
   * @param caveats sentences that limit what the pass means
   */
  record Passed(
      Verdict verdict,
      boolean isSimulated,
      String basis,
      Figures figures,
      boolean isWeak,
      List<String> caveats,
      Optional<Finding> finding)
      implements PartResult {
    /** Returns a copy that explains a weakness, and only names the one that this pass explains. */
    public Passed withWeakness(Finding weakness) {
      List<String> allCaveats = new ArrayList<>(caveats);
      finding.ifPresent(other -> allCaveats.add("another weakness is " + other.headline()));
      return new Passed(
          verdict,
          isSimulated,
          basis,
          figures,
          /* isWeak= */ true,
          List.copyOf(allCaveats),
          Optional.of(weakness));
    }
  }

  /**
   * The nodes have broken a rule of the challenge, or have exceeded one of its limits.
   *
   * @param exceptions a sentence for each place at which a bean has thrown, and that the finding
   *     does not show
   * @param doubt is present if the failure counts only if a native build fails too
   */
  record Failed(
      Finding failure, List<String> exceptions, Figures figures, Optional<PlatformDoubt> doubt)
      implements PartResult {
    @Override
    public Verdict verdict() {
      return Verdict.FAILED;
    }

    @Override
    public Optional<Finding> finding() {
      return Optional.of(failure);
    }
  }

  /**
   * The nodes could not be tested.
   *
   * @param buildOutput the lines that a failed build has printed, or else an empty list
   * @param correctedLines the options or the lines of {@code glomers.properties} that the reason
   *     announces, if any
   */
  record Untested(String reason, List<String> buildOutput, List<String> correctedLines)
      implements PartResult {
    public Untested(String reason, List<String> buildOutput) {
      this(reason, buildOutput, List.of());
    }

    @Override
    public Verdict verdict() {
      return Verdict.NO_VERDICT;
    }
  }

  /**
   * Several programs may be meant for the part, and their verdicts differ.
   *
   * @param explained the result of one of the programs that have not passed
   */
  record Undecided(PartResult explained) implements PartResult {
    @Override
    public Verdict verdict() {
      return Verdict.NO_VERDICT;
    }

    @Override
    public Optional<Finding> finding() {
      return explained.finding();
    }
  }

  /**
   * The project has no program for the part.
   *
   * @param advice sentences that say how to give the part a program
   */
  record NoProgram(List<String> advice) implements PartResult {
    @Override
    public Verdict verdict() {
      return Verdict.FAILED;
    }
  }
}
