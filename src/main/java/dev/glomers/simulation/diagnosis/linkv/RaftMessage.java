package dev.glomers.simulation.diagnosis.linkv;

import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A message of Raft, recognized by the names that the paper and Maelstrom's guide use. Names are
 * compared in lower case and without punctuation, so {@code prev_log_index} equals {@code
 * PrevLogIndex}. A number that the message does not state is {@link #UNKNOWN}.
 *
 * @param verdict whether a reply grants the vote or accepts the entries
 * @param logIndex {@code lastLogIndex} of a vote request, or {@code prevLogIndex} of an append
 * @param logTerm the term of the entry at that index
 * @param lastEntryTerm the term of the last entry that an append carries
 */
public record RaftMessage(
    TracedMessage traced,
    Kind kind,
    long term,
    Verdict verdict,
    long logIndex,
    long logTerm,
    int entryCount,
    long lastEntryTerm,
    long leaderCommit) {
  static final long UNKNOWN = Long.MIN_VALUE;

  enum Kind {
    VOTE_REQUEST,
    VOTE_REPLY,
    APPEND,
    APPEND_REPLY
  }

  enum Verdict {
    YES,
    NO,
    UNCLEAR
  }

  private static final Pattern TERM = Pattern.compile("(current|candidate|leader)?term");
  private static final Pattern LAST_INDEX = Pattern.compile("last(log)?(index|idx)|loglength");
  private static final Pattern LAST_TERM = Pattern.compile("last(log)?term|logterm");
  private static final Pattern PREV_INDEX =
      Pattern.compile("prev(ious)?(log)?(index|idx)?|prefixlen(gth)?");
  private static final Pattern PREV_TERM = Pattern.compile("(prev(ious)?(log)?|prefix)term");
  private static final Pattern ENTRIES = Pattern.compile("(log)?entr(y|ies)|logs?|suffix");
  private static final Pattern COMMIT = Pattern.compile("(leader)?commit(index|idx|length)?");
  private static final Pattern VERDICT =
      Pattern.compile(".*grant(ed)?|voted?|suc+ess(ful)?|ok|accepted|matches");
  private static final Pattern PRE_VOTE = Pattern.compile(".*prevote.*|trial");
  private static final Pattern REPLY_TYPE =
      Pattern.compile(".*(res|ok|ack|granted)|.*(resp|reply|result).*");

  /** Fields in which some nodes wrap the arguments of a message. */
  private static final Pattern WRAPPER = Pattern.compile("args|data|payload|params|body");

  /** Fields that tell several instances of Raft apart. The rules assume a single instance. */
  private static final Pattern INSTANCE = Pattern.compile("key|(group|shard|partition)(id)?");

  /**
   * Recognizes a message between nodes. Pre-votes are left out, because they bind nobody.
   *
   * @param request the message of Raft that this message names in {@code in_reply_to}
   */
  public static Optional<RaftMessage> parse(TracedMessage message, Optional<RaftMessage> request) {
    Map<String, JsonTree> fields = new LinkedHashMap<>();
    JsonTree body = message.body();
    addFields(body, fields);
    long term = number(fields, TERM);
    if ((term == UNKNOWN && request.isEmpty())
        || !find(fields, INSTANCE).isMissing()
        || isPreVote(message, body)) {
      return Optional.empty();
    }
    JsonTree entries = find(fields, ENTRIES);
    return kindOf(message, fields, request)
        .map(
            kind ->
                new RaftMessage(
                    message,
                    kind,
                    term,
                    verdictOf(message, fields, kind),
                    number(fields, kind == Kind.APPEND ? PREV_INDEX : LAST_INDEX),
                    number(fields, kind == Kind.APPEND ? PREV_TERM : LAST_TERM),
                    countEntries(entries),
                    termOfLastEntry(entries),
                    number(fields, COMMIT)));
  }

  private static Optional<Kind> kindOf(
      TracedMessage message, Map<String, JsonTree> fields, Optional<RaftMessage> request) {
    String type = normalize(message.type());
    boolean hasVerdict = isBoolean(find(fields, VERDICT));
    boolean hasLog = !find(fields, ENTRIES).isMissing() || !find(fields, PREV_INDEX).isMissing();
    boolean hasCandidate = !find(fields, LAST_TERM).isMissing();
    // Some nodes use one struct for all messages, so a request may have a verdict too.
    boolean isReply =
        REPLY_TYPE.matcher(type).matches() || (hasVerdict && !hasLog && !hasCandidate);
    if (request.isPresent()) {
      Kind requested = request.get().kind;
      return requested == Kind.VOTE_REQUEST || requested == Kind.APPEND
          ? Optional.of(requested == Kind.APPEND ? Kind.APPEND_REPLY : Kind.VOTE_REPLY)
          : Optional.empty();
    }
    boolean namesAppend = type.contains("append") || type.contains("heartbeat");
    if (type.contains("vote")
        || type.contains("grant")
        || (!namesAppend && !hasLog && (hasCandidate || fields.containsKey("votegranted")))) {
      return Optional.of(isReply ? Kind.VOTE_REPLY : Kind.VOTE_REQUEST);
    }
    if (isReply) {
      return Optional.of(Kind.APPEND_REPLY)
          .filter(unused -> namesAppend || (hasVerdict && !message.isReply()));
    }
    boolean isAppend =
        !find(fields, PREV_INDEX).isMissing()
            || type.contains("appendentr")
            || type.contains("heartbeat");
    return Optional.of(Kind.APPEND).filter(unused -> isAppend);
  }

  private static Verdict verdictOf(TracedMessage message, Map<String, JsonTree> fields, Kind kind) {
    JsonTree verdict = find(fields, VERDICT);
    if (kind == Kind.VOTE_REPLY && fields.containsKey("votegranted")) {
      verdict = fields.get("votegranted");
    } else if (kind == Kind.APPEND_REPLY && fields.containsKey("success")) {
      verdict = fields.get("success");
    }
    if (isBoolean(verdict)) {
      return verdict.text().equals("true") ? Verdict.YES : Verdict.NO;
    }
    if (message.hasType("error")) {
      return Verdict.NO;
    }
    return normalize(message.type()).matches("(vote)?granted") ? Verdict.YES : Verdict.UNCLEAR;
  }

  private static boolean isPreVote(TracedMessage message, JsonTree body) {
    if (!normalize(message.type()).contains("vote")) {
      return false;
    }
    Map<String, JsonTree> fields = new LinkedHashMap<>();
    body.descendants().forEach(tree -> addFields(tree, fields));
    return PRE_VOTE.matcher(normalize(message.type())).matches()
        || find(fields, PRE_VOTE).text().equals("true");
  }

  private static int countEntries(JsonTree entries) {
    if (entries.isArray()) {
      return entries.elements().size();
    }
    return entries.isObject() || (entries.isString() && !entries.text().isEmpty()) ? 1 : 0;
  }

  private static long termOfLastEntry(JsonTree entries) {
    Map<String, JsonTree> fields = new LinkedHashMap<>();
    addFields(entries.get(entries.elements().size() - 1), fields);
    return number(fields, TERM);
  }

  private static void addFields(JsonTree object, Map<String, JsonTree> fields) {
    for (String name : object.fieldNames()) {
      if (WRAPPER.matcher(normalize(name)).matches()) {
        addFields(object.get(name), fields);
      } else {
        fields.putIfAbsent(normalize(name), object.get(name));
      }
    }
  }

  private static JsonTree find(Map<String, JsonTree> fields, Pattern name) {
    for (Map.Entry<String, JsonTree> field : fields.entrySet()) {
      if (name.matcher(field.getKey()).matches()) {
        return field.getValue();
      }
    }
    return JsonTree.of(null);
  }

  private static long number(Map<String, JsonTree> fields, Pattern name) {
    return find(fields, name).integer().orElse(UNKNOWN);
  }

  private static boolean isBoolean(JsonTree value) {
    return value.text().equals("true") || value.text().equals("false");
  }

  private static String normalize(String name) {
    return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
  }

  /** Returns this message as a reply to a vote request, which its type alone did not reveal. */
  RaftMessage asVoteReply() {
    return new RaftMessage(
        traced, Kind.VOTE_REPLY, term, verdict, UNKNOWN, UNKNOWN, 0, UNKNOWN, UNKNOWN);
  }

  String src() {
    return traced.src();
  }

  String dest() {
    return traced.dest();
  }

  long sentNanos() {
    return traced.timeNanos();
  }

  long arrivedNanos() {
    return traced.arrivedNanos();
  }

  /** Returns the index at which a follower's log ends, at least, once it accepts this append. */
  long endIndex() {
    return logIndex == UNKNOWN ? UNKNOWN : logIndex + entryCount;
  }
}
