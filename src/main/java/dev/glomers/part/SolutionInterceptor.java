package dev.glomers.part;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code glomers.challenge} name the challenge that the chosen {@link Solution} selects. Real
 * and simulated nodes both read that property, so they run the same challenge.
 */
final class SolutionInterceptor implements ConfigSourceInterceptor {
  private static final long serialVersionUID = 1L;

  @Override
  public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
    ConfigValue value = context.proceed(name);
    if (!name.equals(Solution.CHALLENGE_PROPERTY)) {
      return value;
    }
    Optional<String> choice = textOf(context.proceed(Solution.PROPERTY));
    String ownChallenge = textOf(value).orElse(Solution.NO_CHALLENGE);
    if (choice.isEmpty() || choice.get().equals(Solution.TUNED.name())) {
      return value;
    }
    // A missing textbook solution is reported when a node needs it, like any unknown challenge.
    String challenge =
        new Solution(choice.get())
            .select(ownChallenge, textOf(context.proceed(Solution.TEXTBOOK_PROPERTY)))
            .orElse(choice.get());
    return ConfigValue.builder()
        .withName(name)
        .withValue(challenge)
        .withRawValue(challenge)
        .withConfigSourceName("selected by " + Solution.PROPERTY)
        .build();
  }

  private static Optional<String> textOf(@Nullable ConfigValue value) {
    return value == null || value.getValue() == null || value.getValue().isEmpty()
        ? Optional.empty()
        : Optional.of(value.getValue());
  }
}
