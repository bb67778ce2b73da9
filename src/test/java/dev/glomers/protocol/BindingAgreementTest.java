package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.glomers.Suite;
import dev.glomers.protocol.wire.Codec;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks on random records that the fast binding and the mapper agree on results and refusals. */
@Tag("slow") // Continuous testing skips this tag. Its JVM lacks the usual class path.
class BindingAgreementTest {
  private static final int SHAPES = Suite.choose(120, 200, 800);
  private static final int SEEDS_PER_SHAPE = 40;
  private static final RandomRecords RECORDS = new RandomRecords(/* seed= */ 1, SHAPES);
  private static final JsonFactory WITHOUT_DUPLICATES =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(StreamReadConstraints.builder().maxNumberLength(10_000).build())
          .build();

  private static URLClassLoader classes;

  @BeforeAll
  static void compile(@TempDir Path directory) throws IOException {
    classes = RECORDS.compile(directory);
  }

  @AfterAll
  static void close() throws IOException {
    classes.close();
  }

  static IntStream shapes() {
    return IntStream.range(0, SHAPES);
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void bindingsAgree(int shape) throws Exception {
    Class<?> fast = classes.loadClass("Fast$R" + shape);
    Class<?> mapped = classes.loadClass("Mapped$R" + shape);
    assertThat(BindingChoice.usesOfMapper(fast)).isEmpty();
    assertThat(BindingChoice.mapperTakesOver(mapped)).isTrue();
    Twins twins = new Twins(RECORDS.declaration(shape), fast, mapped);
    for (int seed = shape * SEEDS_PER_SHAPE; seed < (shape + 1) * SEEDS_PER_SHAPE; seed++) {
      twins.assertWriteAlike(seed);
      twins.assertReadAlike(Json.ofTrustedText(new RandomValues(seed).json(fast)));
    }
  }

  /** The two classes of one declaration. Their instances are compared by {@code toString}. */
  private record Twins(String declaration, Class<?> fast, Class<?> mapped) {
    void assertWriteAlike(int seed) throws ReflectiveOperationException, IOException {
      RandomValues values = new RandomValues(seed);
      Object value = values.value(fast);
      Object twin = new RandomValues(seed).value(mapped);
      Json json = Json.of(value);
      assertThat(outcome(() -> Json.of(twin)))
          .as("%s writes %s", declaration, value)
          .isEqualTo(json);
      assertReadAlike(json);
      if (values.survivesRoundTrip()) {
        assertThat(outcome(() -> json.as(fast))).as(declaration).isEqualTo(value);
      }
      // The manual states that only the mapper applies a @JsonValue method to a whole body.
      if (Reflection.jsonValueMethod(fast).isEmpty()) {
        assertSendAlike(value, twin, seed % 2 == 0 ? 11L : null, seed % 3 == 0 ? 12L : null);
      }
    }

    void assertReadAlike(Json json) {
      assertThat(outcome(() -> json.as(mapped).toString()))
          .as("%s reads %s", declaration, json)
          .isEqualTo(outcome(() -> json.as(fast).toString()));
    }

    void assertSendAlike(Object body, Object twin, @Nullable Long msgId, @Nullable Long inReplyTo)
        throws IOException {
      Object sent = outcome(() -> encode(body, msgId, inReplyTo));
      Object twinSent = outcome(() -> encode(twin, msgId, inReplyTo));
      assertThat(twinSent).as("%s sends %s", declaration, body).isEqualTo(sent);
      if (sent instanceof Json) {
        requireDistinctKeys(sent.toString());
        requireDistinctKeys(twinSent.toString());
        if (RecordLayout.of(fast).hasReservedField() && (msgId != null || inReplyTo != null)) {
          // The mapper would coerce an assigned ID to a component that is no integer.
          return;
        }
        byte[] line = sent.toString().getBytes(UTF_8);
        Message message = Codec.decode(line, 0, line.length);
        assertThat(outcome(() -> message.body(mapped).toString()))
            .as("%s receives %s", declaration, message)
            .isEqualTo(outcome(() -> message.body(fast).toString()));
      }
    }
  }

  private static Json encode(Object body, @Nullable Long msgId, @Nullable Long inReplyTo) {
    JsonWriter out = new JsonWriter();
    Codec.encode(out, "n0", "n1", msgId, inReplyTo, body);
    return Json.ofTrustedText(out.toString().strip());
  }

  private static void requireDistinctKeys(String json) throws IOException {
    try (JsonParser parser = WITHOUT_DUPLICATES.createParser(json)) {
      parser.nextToken();
      parser.skipChildren();
    }
  }

  /** Returns the result, or the kind of refusal. The wording of a refusal may differ. */
  private static Object outcome(Supplier<Object> conversion) {
    try {
      return conversion.get();
    } catch (RpcException e) {
      return "error " + e.code();
    } catch (IllegalArgumentException e) {
      return "unsupported record";
    }
  }
}
