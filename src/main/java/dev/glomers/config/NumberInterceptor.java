package dev.glomers.config;

import dev.glomers.config.source.ValueLines;
import dev.glomers.support.text.Notice;
import dev.glomers.support.text.Shipped;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the text of our own numbers, which Quarkus's converters would accept. It refuses a
 * negative duration or bound, which is what Quarkus leaves of a shell's <code>${NAME:-1s}</code>.
 * And it prints a notice if a duration has no unit: Quarkus reads such a value as seconds, although
 * an option such as {@code --latency 200} means milliseconds.
 */
final class NumberInterceptor implements ConfigSourceInterceptor {
  private static final long serialVersionUID = 1L;

  /** A user's own property is not among these durations, because it may be a plain number. */
  private static final Pattern DURATION =
      Pattern.compile(
          "glomers\\.(" + String.join("|", Shipped.DURATIONS).replace(".", "\\.") + ")");

  private static final Pattern NOT_NEGATIVE =
      Pattern.compile(
          DURATION + "|glomers\\.part\\.(limit\\..*|goal\\..*|check\\.advised-latency)");

  private final transient Supplier<ValueLines> lines;

  NumberInterceptor(Supplier<ValueLines> lines) {
    this.lines = lines;
  }

  @Override
  public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
    ConfigValue value = context.proceed(name);
    if (value == null || !NOT_NEGATIVE.matcher(name).matches()) {
      return value;
    }
    String raw = String.valueOf(value.getRawValue());
    String text = String.valueOf(value.getValue()).strip();
    if (DURATION.matcher(raw).find()) {
      return value; // The expression copies another duration, which is checked by its own name.
    }
    if (text.matches("(?i)(P|PT)?-.*")) {
      String advice = raw.contains(":-") ? "; write ${NAME:default}, without the minus" : "";
      String message = value.getNameProfiled() + ": must not be negative: " + text + advice;
      // The line is added here, because SmallRye Config keeps only the text of an exception.
      throw new ConfigurationException(lines.get().addTo(message, name));
    } else if (DURATION.matcher(name).matches() && text.matches("\\+?0*[1-9]\\d*")) {
      String unit = text.equals("1") ? "second" : "seconds";
      Notice.printOnce("%s=%s means %2$s %s; write %2$sms or %2$ss".formatted(name, text, unit));
    }
    return value;
  }
}
