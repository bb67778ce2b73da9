package dev.glomers.protocol;

import static dev.glomers.protocol.RandomValues.pick;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import javax.tools.ToolProvider;

/**
 * Draws the declarations of records named {@code R0}, {@code R1} and so on, from the types and
 * annotations that both bindings support. A record may contain the records before it.
 */
final class RandomRecords {
  private static final List<String> SCALARS =
      List.of("Integer", "Long", "Boolean", "BigInteger", "String", "Json");
  private static final List<String> JAVA_NAMES =
      List.of(
          "type",
          "msgId",
          "inReplyTo",
          "value",
          "nodeIds",
          "x",
          "xY",
          "URL",
          "isOpen",
          "open",
          "getValue",
          "key2",
          "_id",
          "last_seen",
          "größe");

  /** The contents of Java string literals. */
  private static final List<String> JSON_NAMES =
      List.of("camelCase", "a-b", "a b", "é", "a\\\"b", "a\\\\b", "a\\nb");

  private final Random random;
  private final List<String> declarations = new ArrayList<>();

  RandomRecords(long seed, int count) {
    random = new Random(seed);
    for (int i = 0; i < count; i++) {
      declarations.add(random.nextInt(10) == 0 ? drawWrapper("R" + i) : drawRecord("R" + i));
    }
  }

  String declaration(int index) {
    return declarations.get(index);
  }

  /**
   * Compiles each record twice: in the class {@code Fast} as it was drawn, and in the class {@code
   * Mapped} with an annotation that does not affect JSON but makes the mapper take over.
   */
  URLClassLoader compile(Path directory) throws IOException {
    String marker = "\n@JsonClassDescription ";
    String source =
        """
        import com.fasterxml.jackson.annotation.*;
        import dev.glomers.protocol.*;
        import java.math.BigInteger;
        import java.util.*;
        class Fast { %s }
        class Mapped { %s }
        """
            .formatted(String.join("\n", declarations), marker + String.join(marker, declarations));
    Path file = Files.writeString(directory.resolve("Records.java"), source);
    String classPath = System.getProperty("java.class.path");
    String[] arguments = {
      "-proc:none", "-parameters", "-encoding", "UTF-8", "-cp", classPath, "" + file
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    return new URLClassLoader(new URL[] {directory.toUri().toURL()}, getClass().getClassLoader());
  }

  private String drawWrapper(String name) {
    String type =
        pick(
            random,
            List.of(
                "String", "long", "List<" + drawType(1) + ">", "Map<String, " + drawType(1) + ">"));
    return """
        record %1$s(%2$s content) {
          @JsonValue %2$s toJson() { return content; }
          @JsonCreator static %1$s of(%2$s json) { return new %1$s(json); }
        }
        """
        .formatted(name, type);
  }

  private String drawRecord(String name) {
    List<String> javaNames = shuffled(JAVA_NAMES);
    List<String> jsonNames = shuffled(JSON_NAMES);
    List<String> components = new ArrayList<>();
    for (int i = random.nextInt(6); i > 0; i--) {
      String annotation =
          switch (random.nextInt(12)) {
            case 0, 1 -> "@JsonProperty(\"" + jsonNames.get(i) + "\") ";
            case 2 -> "@JsonProperty ";
            case 3 -> "@JsonProperty(required = true) ";
            default -> "";
          };
      String type =
          random.nextInt(4) == 0
              ? pick(random, List.of("int", "long", "boolean", "String"))
              : drawType(3);
      components.add(annotation + type + " " + javaNames.get(i));
    }
    return "%s record %s(%s) %s { %s }"
        .formatted(
            pick(
                random,
                List.of(
                    "",
                    "",
                    "",
                    "@JsonTypeName(\"named\")",
                    "@JsonIgnoreProperties(ignoreUnknown = true)",
                    "@JsonFormat(shape = JsonFormat.Shape.ARRAY)")),
            name,
            String.join(", ", components),
            pick(random, List.of("", "", "", "implements Tuple")),
            pick(
                random,
                List.of(
                    "",
                    "",
                    "public boolean isEmpty() { return true; }",
                    "public List<Long> getAll() { return List.of(); }",
                    "public int getX() { return 42; }")));
  }

  private String drawType(int depth) {
    if (depth == 0 || random.nextInt(5) < 2) {
      return !declarations.isEmpty() && random.nextInt(4) == 0
          ? "R" + random.nextInt(declarations.size())
          : pick(random, SCALARS);
    }
    return pick(random, List.of("Optional<", "Optional<", "List<", "Map<String, "))
        + drawType(depth - 1)
        + ">";
  }

  private List<String> shuffled(List<String> names) {
    List<String> copy = new ArrayList<>(names);
    Collections.shuffle(copy, random);
    return copy;
  }
}
