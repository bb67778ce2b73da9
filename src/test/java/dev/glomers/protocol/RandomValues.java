package dev.glomers.protocol;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Draws values of the types of {@link RandomRecords}, and JSON that may or may not fit them. */
final class RandomValues {
  private static final List<String> STRINGS =
      List.of("", "a", "read_ok", "1", "null", "\"\\\n", "é漢😀");
  private static final List<String> PAYLOADS =
      List.of("1", "-0", "1.50", "1e400", "\"a\"", "[null]", "{\"type\":{}}");

  private final Random random;
  private boolean survivesRoundTrip = true;

  RandomValues(long seed) {
    // The first results of Random are similar for consecutive seeds.
    random = new Random(new Random(seed).nextLong());
  }

  static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns false if a drawn value contains a null, or an Optional whose JSON may be ambiguous. */
  boolean survivesRoundTrip() {
    return survivesRoundTrip;
  }

  Object value(Type type) throws ReflectiveOperationException {
    if (type instanceof ParameterizedType generic) {
      return container(generic.getRawType(), elementType(generic));
    } else if (!((Class<?>) type).isRecord()) {
      return scalar((Class<?>) type);
    }
    RecordLayout layout = RecordLayout.of((Class<?>) type);
    List<@Nullable Object> arguments = new ArrayList<>();
    for (RecordLayout.Component component : layout.components()) {
      boolean isNull =
          !component.accessor().getReturnType().isPrimitive() && random.nextInt(40) == 0;
      survivesRoundTrip &= !isNull;
      arguments.add(isNull ? null : value(component.type()));
    }
    return layout.constructor().newInstance(arguments.toArray());
  }

  private Object container(Type container, Type elementType) throws ReflectiveOperationException {
    if (container == Optional.class) {
      if (random.nextBoolean()) {
        survivesRoundTrip &= elementType != Json.class;
        return Optional.empty();
      }
      Object content = value(elementType);
      survivesRoundTrip &= !content.equals(Optional.empty());
      return Optional.of(content);
    }
    Map<String, Object> entries = new LinkedHashMap<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      entries.put(pick(random, STRINGS), value(elementType));
    }
    return container == Map.class ? entries : List.copyOf(entries.values());
  }

  private Object scalar(Class<?> type) {
    return switch (type.getSimpleName()) {
      case "int", "Integer" -> pick(random, List.of(0, 7, -1, Integer.MAX_VALUE));
      case "long", "Long" -> pick(random, List.of(0L, 7L, Long.MIN_VALUE, Long.MAX_VALUE));
      case "boolean", "Boolean" -> random.nextBoolean();
      case "BigInteger" -> BigInteger.valueOf(-10).pow(pick(random, List.of(0, 1, 30, 1100)));
      case "String" -> pick(random, STRINGS);
      default -> Json.ofTrustedText(pick(random, PAYLOADS));
    };
  }

  /** Draws JSON for a type. Any part of it may be wrong, missing, repeated or surplus. */
  String json(Type type) {
    if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
      return random.nextInt(4) == 0 ? "null" : json(elementType(generic));
    } else if (type instanceof Class<?> plain && Reflection.jsonValueMethod(plain).isPresent()) {
      return json(plain.getRecordComponents()[0].getGenericType());
    } else if (isFaulty()) {
      return misfit(type);
    } else if (type instanceof ParameterizedType generic) {
      List<Map.Entry<String, Type>> members = new ArrayList<>();
      for (int i = random.nextInt(3); i > 0; i--) {
        members.add(Map.entry(pick(random, STRINGS), elementType(generic)));
      }
      return join(generic.getRawType() == List.class, members);
    }
    Class<?> plain = (Class<?>) type;
    return plain.isRecord()
        ? recordJson(RecordLayout.of(plain))
        : Json.of(scalar(plain)).toString();
  }

  private String recordJson(RecordLayout layout) {
    List<Map.Entry<String, Type>> members = new ArrayList<>();
    layout
        .components()
        .forEach(component -> members.add(Map.entry(component.jsonName(), component.type())));
    if (isFaulty()) {
      members.add(Map.entry(pick(random, List.of("unknown", "all", "empty")), Json.class));
    }
    if (!layout.isArray() && !members.isEmpty()) {
      if (isFaulty()) {
        members.add(pick(random, members));
      }
      Collections.shuffle(members, random);
    }
    return join(
        layout.isArray(),
        isFaulty() ? members.subList(0, random.nextInt(members.size() + 1)) : members);
  }

  private String join(boolean isArray, List<Map.Entry<String, Type>> members) {
    StringJoiner text = isArray ? new StringJoiner(",", "[", "]") : new StringJoiner(",", "{", "}");
    for (Map.Entry<String, Type> member : members) {
      text.add((isArray ? "" : Json.of(member.getKey()) + ":") + json(member.getValue()));
    }
    return text.toString();
  }

  /** Leaves out the coercions between scalars, which the manual promises for the mapper alone. */
  private String misfit(Type type) {
    List<String> texts =
        new ArrayList<>(List.of("null", "null", "[]", "{}", "[null]", "[[]]", "{\"a\":null}"));
    if (type != String.class) {
      texts.addAll(List.of("\"text\"", "true", "1.5", "1.0", "1e2"));
      if (type != boolean.class && type != Boolean.class) {
        texts.addAll(List.of("-0", "2147483648", "9223372036854775808"));
      }
    }
    return pick(random, texts);
  }

  private boolean isFaulty() {
    return random.nextInt(10) == 0;
  }

  private static Type elementType(ParameterizedType container) {
    Type[] arguments = container.getActualTypeArguments();
    return arguments[arguments.length - 1];
  }
}
