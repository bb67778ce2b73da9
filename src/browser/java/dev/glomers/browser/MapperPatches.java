package dev.glomers.browser;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.protocol.ApplicationMapper;
import dev.glomers.protocol.JsonReader.ValueReader;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.MapperFallback;
import dev.glomers.protocol.StableOrder;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Patches that refuse a run whose messages need Jackson's mapper, which TeaVM cannot compile.
 *
 * <p>A node would turn an exception into an error reply, and the run would end with a wrong
 * verdict. The refusal is therefore also stored, and {@link Simulator} ends the run when it sees
 * it.
 */
// Only TeaVM calls a patch, so a @DoNotCall annotation would protect no caller.
@SuppressWarnings("DoNotCallSuggester")
public final class MapperPatches {
  private static final ClassValue<Boolean> TAKEN_OVER =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          // BrowserReflectionPolicy drops the metadata of a record that holds an enum or a time.
          return takenOverClassNames().contains(" " + type.getName() + " ")
              || (type.isRecord() && type.getDeclaredConstructors().length == 0);
        }
      };

  /** The reason why the current run cannot be simulated in the browser, or null if it can. */
  private static @Nullable String refusal;

  private MapperPatches() {}

  /** Forgets the refusal of an earlier run. */
  static void startRun() {
    refusal = null;
  }

  /** Throws if the current run has needed the mapper. */
  static void requireNotRefused() {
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

  /** Returns class names, each between spaces. {@link Patcher} replaces the body of this method. */
  static String takenOverClassNames() {
    return "";
  }

  @Patch(MapperFallback.class)
  public static boolean takesOver(Class<?> type) {
    return TAKEN_OVER.get(type);
  }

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
  public static void writeBodyFields(JsonWriter out, String messageType, Object body) {
    throw refuse(body.getClass());
  }

  @Patch(MapperFallback.class)
  public static String fieldName(Object key) {
    return key.toString();
  }

  @Patch(ApplicationMapper.class)
  public static ObjectMapper get() {
    throw refuse(ApplicationMapper.class);
  }

  /** TeaVM's collections have the same order in every run. */
  @Patch(StableOrder.class)
  public static Collection<?> of(Collection<?> elements) {
    return elements;
  }

  @Patch(StableOrder.class)
  public static Map<?, ?> of(Map<?, ?> map) {
    return map;
  }
}
