package dev.glomers.config;

import dev.glomers.support.text.Notice;
import dev.glomers.support.text.Shipped;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Prints a notice if a duration of the tuning has no unit. Quarkus reads such a value as seconds,
 * although an option such as {@code --latency 200} means milliseconds. The value is not changed.
 */
final class MissingUnitInterceptor implements ConfigSourceInterceptor {
  private static final long serialVersionUID = 1L;

  /** A user's own property is not among these durations, because it may be a plain number. */
  private static final Pattern DURATION =
      Pattern.compile(
          "glomers\\.(" + String.join("|", Shipped.DURATIONS).replace(".", "\\.") + ")");

  @Override
  public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
    ConfigValue value = context.proceed(name);
    if (value != null && DURATION.matcher(name).matches()) {
      String text = String.valueOf(value.getValue()).strip();
      // If an expression copies another duration, that duration gets the only notice.
      boolean isCopy = DURATION.matcher(String.valueOf(value.getRawValue())).find();
      if (text.matches("\\+?0*[1-9]\\d*") && !isCopy) {
        String unit = text.equals("1") ? "second" : "seconds";
        Notice.printOnce("%s=%s means %2$s %s; write %2$sms or %2$ss".formatted(name, text, unit));
      }
    }
    return value;
  }
}
