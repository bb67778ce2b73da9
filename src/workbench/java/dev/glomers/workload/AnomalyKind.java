package dev.glomers.workload;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Basis;
import dev.glomers.history.Evidence;
import dev.glomers.part.OfficialTest;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A kind of {@link Anomaly}, with everything that the tester knows about it. A checker declares
 * each of its kinds in an {@link AnomalyCatalog}, and reports it to its {@link Findings}.
 */
public final class AnomalyKind {
  private final String name;
  private final Gravity gravity;
  private final Certainty certainty;
  private final String meaning;
  private final Basis basis;
  private final Predicate<OfficialTest> scope;
  private final Predicate<Anomaly> needsManyOperations;
  private final boolean checkedByMaelstrom;
  private final String maelstromNote;
  private final BiPredicate<Anomaly, OfficialTest> certaintyCondition;
  private final boolean excusedBySeqKv;

  private AnomalyKind(Builder builder) {
    name = builder.name;
    gravity = builder.gravity;
    certainty = builder.certainty;
    meaning = builder.meaning;
    basis = Objects.requireNonNull(builder.basis, "every kind of anomaly needs a basis");
    scope = builder.scope;
    needsManyOperations = builder.needsManyOperations;
    checkedByMaelstrom = builder.checkedByMaelstrom;
    maelstromNote = builder.maelstromNote;
    certaintyCondition = builder.certaintyCondition;
    excusedBySeqKv = builder.excusedBySeqKv;
  }

  /** Returns the {@link Anomaly#kind}. Users have stored this name, so it must never change. */
  public String name() {
    return name;
  }

  public Gravity gravity() {
    return gravity;
  }

  public Certainty certainty() {
    return certainty;
  }

  /** Returns the definition for the manual, in Markdown. */
  public String meaning() {
    return meaning;
  }

  public Basis basis() {
    return basis;
  }

  /** Returns whether a run of a test can have this kind, if the test has the kind's workload. */
  public boolean isPossibleIn(OfficialTest test) {
    return scope.test(test);
  }

  /** See {@link Builder#needsManyOperations}. */
  public boolean needsManyOperations(Anomaly anomaly) {
    return needsManyOperations.test(anomaly);
  }

  /** Returns whether Maelstrom looks for this kind. It may still miss a particular anomaly. */
  public boolean isCheckedByMaelstrom() {
    return checkedByMaelstrom;
  }

  /** Returns the manual's qualification of {@link #isCheckedByMaelstrom}, or an empty text. */
  public String maelstromNote() {
    return maelstromNote;
  }

  /** Returns whether an anomaly of this kind makes every continuation of its run invalid. */
  public boolean isCertain(Anomaly anomaly, OfficialTest test) {
    return certainty == Certainty.AT_ONCE && certaintyCondition.test(anomaly, test);
  }

  /** See {@link Builder#excusedBySeqKv}. */
  public boolean isExcusedBySeqKv() {
    return excusedBySeqKv;
  }

  /** Returns whether an anomaly has the name of this kind. */
  public boolean matches(Anomaly anomaly) {
    return name.equals(anomaly.kind());
  }

  /** Creates an anomaly of this kind, for code that has no {@link Findings} to report it to. */
  public Anomaly toAnomaly(Evidence evidence) {
    return toAnomaly(evidence, !checkedByMaelstrom);
  }

  /** Creates an anomaly of this kind, and states whether Maelstrom would miss it. */
  public Anomaly toAnomaly(Evidence evidence, boolean beyondMaelstrom) {
    return new Anomaly(name, evidence, beyondMaelstrom, Optional.of(basis));
  }

  @Override
  public String toString() {
    return name;
  }

  /** The declaration of a kind, from {@link AnomalyCatalog#kind} to {@link #declare}. */
  public static final class Builder {
    private final String name;
    private final Gravity gravity;
    private final Certainty certainty;
    private final Consumer<AnomalyKind> catalog;
    private String meaning = "";
    private @Nullable Basis basis;
    private Predicate<OfficialTest> scope = test -> true;
    private Predicate<Anomaly> needsManyOperations = anomaly -> false;
    private boolean checkedByMaelstrom;
    private String maelstromNote = "";
    private BiPredicate<Anomaly, OfficialTest> certaintyCondition = (anomaly, test) -> true;
    private boolean excusedBySeqKv;

    Builder(String name, Gravity gravity, Certainty certainty, Consumer<AnomalyKind> catalog) {
      this.name = name;
      this.gravity = gravity;
      this.certainty = certainty;
      this.catalog = catalog;
    }

    /** Defines the kind for the manual, in one or two sentences. Every kind needs a meaning. */
    public Builder meaning(String markdown) {
      meaning = markdown;
      return this;
    }

    /** Names the rule that the kind enforces. Every kind needs a basis, and kinds may share one. */
    public Builder basis(Basis rule) {
      basis = rule;
      return this;
    }

    /** States that only some tests can have this kind, so that other tasks omit its rule. */
    public Builder possibleOnlyIf(Predicate<OfficialTest> condition) {
      scope = condition;
      return this;
    }

    /**
     * States that the kind reports something that never happened in a whole run. A correct node can
     * have such an anomaly by chance in a run of a few operations.
     */
    public Builder needsManyOperations() {
      return needsManyOperationsIf(anomaly -> true);
    }

    /** States the same as {@link #needsManyOperations} of the anomalies that meet a condition. */
    public Builder needsManyOperationsIf(Predicate<Anomaly> condition) {
      needsManyOperations = condition;
      return this;
    }

    /** States that Maelstrom looks for this kind too. By default it does not. */
    public Builder checkedByMaelstrom() {
      checkedByMaelstrom = true;
      return this;
    }

    /**
     * States that Maelstrom looks for this kind too, with a qualification.
     *
     * @param note continues the answer "yes" in the manual, as in "except in a first poll"
     */
    public Builder checkedByMaelstrom(String note) {
      maelstromNote = note;
      return checkedByMaelstrom();
    }

    /** Restricts {@link Certainty#AT_ONCE} to the anomalies that meet a condition. */
    public Builder certainOnlyIf(BiPredicate<Anomaly, OfficialTest> condition) {
      certaintyCondition = condition;
      return this;
    }

    /**
     * Withholds the anomaly in a run in which {@code seq-kv} went back in time, through a bug of
     * Maelstrom. A correct node may rely on that store, and pass on the values that it reads.
     */
    public Builder excusedBySeqKv() {
      excusedBySeqKv = true;
      return this;
    }

    /** Creates the kind, and adds it to its catalog. */
    public AnomalyKind declare() {
      AnomalyKind kind = new AnomalyKind(this);
      catalog.accept(kind);
      return kind;
    }
  }
}
