package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.transaction.TransactionReplyRules;
import dev.glomers.simulation.evidence.MalformedReplyException.Defect;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Looks at a reply that its client rejected for the slips that produce such replies. */
record MalformedReplyRules(RunRecord record, ClientCall call, Defect defect) {
  /** The fields of the reply to each type of request, where the type identifies the workload. */
  private static final Map<String, String> EXAMPLES =
      Map.of(
          "send", "one number, as in \"offset\":7",
          "poll",
              "a list of [offset, message] pairs for each key, as in"
                  + " \"msgs\":{\"9\":[[0,5],[1,6]]}",
          "list_committed_offsets", "one number for each key, as in \"offsets\":{\"9\":1}",
          "txn", "the request's steps with the reads filled in, as in \"txn\":[[\"r\",9,null]]");

  /** Returns a more specific finding, or else the general one with an example of a right reply. */
  Finding explain(Finding general) {
    String example = EXAMPLES.get(call.type());
    return find()
        .orElse(
            example == null
                ? general
                : general.withRemedy(
                    "%s A reply to %s has %s.".formatted(general.remedy(), call.type(), example)));
  }

  private Optional<Finding> find() {
    if (call.request().reply().isEmpty()) {
      return Optional.empty();
    }
    return Finding.first(
            this::findCapitalizedFields,
            this::findRequestType,
            this::findNull,
            this::findNegativeOffset)
        .map(finding -> finding.citing(call.messages()))
        .or(
            () ->
                defect == Defect.WRONG_VALUE
                    ? TransactionReplyRules.explain(call, record)
                    : Optional.empty());
  }

  private Optional<Finding> findCapitalizedFields() {
    List<String> capitalized =
        call.reply().body().fieldNames().stream()
            .filter(name -> !name.isEmpty() && Character.isUpperCase(name.charAt(0)))
            .toList();
    if (capitalized.isEmpty()) {
      return Optional.empty();
    }
    return found(
        "with the fields %s, but all names in the protocol are in lower case."
            .formatted(Phrases.abbreviate(String.join(", ", capitalized))),
        ("In Go, a struct's field needs a tag such as `json:\"%s\"`, exactly in that form, or it is"
                + " encoded under its own name.")
            .formatted(Phrases.abbreviate(capitalized.get(0).toLowerCase(Locale.ROOT))));
  }

  private Optional<Finding> findRequestType() {
    return call.reply().hasType(call.type())
        ? found(
            "with the request's own type instead of %s_ok.".formatted(call.type()),
            "Set the type in the body that you pass to the reply, before you send it.")
        : Optional.empty();
  }

  private Optional<Finding> findNull() {
    JsonTree body = call.reply().body();
    return body.fieldNames().stream()
        .filter(name -> defect == Defect.WRONG_VALUE && !call.hasType("txn"))
        .filter(name -> body.get(name).isNull())
        .findFirst()
        .flatMap(
            name ->
                found(
                    "with null for %s.".formatted(Phrases.abbreviate(name)),
                    "In Go, a nil slice or map is encoded as null, and so is a missing entry of a"
                        + " map[string]any. Create an empty one with make, and check that the"
                        + " handler fills it."));
  }

  private Optional<Finding> findNegativeOffset() {
    return call.result("offset")
        .integer()
        .filter(offset -> offset < 0)
        .flatMap(
            offset ->
                found(
                    "with offset %d, but offsets begin at 0.".formatted(offset),
                    "Check the order of the steps in the handler of send: it may subtract 1 from"
                        + " the length of the log before it appends, or return a placeholder for a"
                        + " new key."));
  }

  private Optional<Finding> found(String defectOfReply, String remedy) {
    String claim = "%s replied to %s %s".formatted(call.node(), call.type(), defectOfReply);
    return Optional.of(Finding.of(Mistake.BREAKS_PROTOCOL, claim).withRemedy(remedy));
  }
}
