package dev.glomers.browser.patch;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.protocol.BindingChoice;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.MapperFallback;
import dev.glomers.protocol.mapper.ApplicationMapper;
import dev.glomers.protocol.text.JsonReader.ValueReader;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Patches that refuse a run whose messages need Jackson's mapper, which TeaVM cannot compile.
 *
 * <p>A node would turn an exception into an error reply, and the run would end with a wrong
 * verdict. The refusal is therefore also stored, and {@code Simulator} ends the run when it sees
 * it.
 */
// Only TeaVM calls a patch, so a @DoNotCall annotation would protect no caller.
@SuppressWarnings("DoNotCallSuggester")
public final class MapperPatches {
  /** The reason why the current run cannot be simulated in the browser, or null if it can. */
  private static @Nullable String refusal;

  private MapperPatches() {}

  /** Forgets the refusal of an earlier run. */
  public static void startRun() {
    refusal = null;
  }

  /** Throws if the current run has needed the mapper. */
  public static void requireNotRefused() {
    if (refusal != null) {
      throw new UnsupportedOperationException(refusal);
    }
  }

  private static RuntimeException refuse(Type type) {
    if (refusal == null) {
      Type rawType = type instanceof ParameterizedType generic ? generic.getRawType() : type;
      String name = rawType instanceof Class<?> plain ? plain.getName() : "a generic type";
      refusal =
          "this part needs Jackson's mapper for "
              + name
              + ", which the browser lacks; use glomers watch";
    }
    return new UnsupportedOperationException(refusal);
  }

  /**
   * Returns class names, each between spaces. {@code CodeGenerator} replaces the body of this
   * method.
   */
  static String takenOverClassNames() {
    return "";
  }

  /** Looks up the answer that the build has computed on the JVM. */
  @Patch(BindingChoice.class)
  public static Optional<String> findReasonToTakeOver(Class<?> type) {
    // BrowserReflectionPolicy drops the metadata of a record that holds an enum or a time.
    boolean isTakenOver =
        takenOverClassNames().contains(" " + type.getName() + " ")
            || (type.isRecord() && type.getDeclaredConstructors().length == 0);
    return isTakenOver ? Optional.of("the browser build") : Optional.empty();
  }

  /** A handler may be registered for any type. Only a run that uses the type is refused. */
  @Patch(MapperFallback.class)
  public static void requireReadable(Class<?> bodyClass) {}

  @Patch(MapperFallback.class)
  public static ValueReader<?> reader(Type type) {
    throw refuse(type);
  }

  @Patch(MapperFallback.class)
  public static ValueReader<?> bodyReader(Class<?> bodyClass) {
    throw refuse(bodyClass);
  }

  @Patch(MapperFallback.class)
  public static byte[] write(Object value) {
    throw refuse(value.getClass());
  }

  @Patch(MapperFallback.class)
  public static void writeBodyFields(JsonWriter out, Object body) {
    throw refuse(body.getClass());
  }

  @Patch(MapperFallback.class)
  public static String fieldName(Object key) {
    return key.toString();
  }

  /** Refuses a challenge that injects the mapper. */
  @Patch(ApplicationMapper.class)
  public static ObjectMapper get() {
    throw refuse(ApplicationMapper.class);
  }
}
