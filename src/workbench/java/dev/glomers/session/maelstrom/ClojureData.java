package dev.glomers.session.maelstrom;

import dev.glomers.protocol.Json;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import us.bpsm.edn.EdnException;
import us.bpsm.edn.parser.Parser;
import us.bpsm.edn.parser.Parsers;

/**
 * Reads what Clojure prints, which is not always EDN: it has keywords such as {@code :value'}, and
 * objects with addresses. Every atom therefore becomes a string, and a keyword loses its colon.
 */
final class ClojureData {
  /** Matches the tag of a record or an object, or else captures a string or another atom. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "#[\\w.$:]++(?=\\s*[{\\[\"])|(?!#\\{):?(\"(?:[^\"\\\\]++|\\\\.)*+\"|[^\\s,\"(){}\\[\\]]++)");

  private ClojureData() {}

  /** Returns a map of maps, collections and strings. It is empty if the text is malformed. */
  static Map<?, ?> parseMap(String text) {
    String edn = TOKEN.matcher(text).replaceAll(ClojureData::quote);
    Parser parser = Parsers.newParser(Parsers.defaultConfiguration());
    try {
      return parser.nextValue(Parsers.newParseable(edn)) instanceof Map<?, ?> map ? map : Map.of();
    } catch (EdnException e) {
      return Map.of();
    }
  }

  private static String quote(MatchResult token) {
    String atom = token.group(1);
    return atom == null ? "" : Matcher.quoteReplacement(Json.of(atom).toString());
  }

  /** Returns the value at a path of keys in nested maps, or {@code "nil"} if there is none. */
  static Object lookUp(Object root, String... path) {
    Object value = root;
    for (String key : path) {
      value =
          value instanceof Map<?, ?> map ? Objects.requireNonNullElse(map.get(key), "nil") : "nil";
    }
    return value;
  }
}
