package dev.glomers.startup;

import dev.glomers.config.ThreadConfig;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code ConfigProvider.getConfig()} answer with the values of the part that the current
 * thread simulates. A simulated node would otherwise see the configuration of the command that
 * simulates it.
 */
final class CurrentPartInterceptor implements ConfigSourceInterceptor {
  private static final long serialVersionUID = 1L;

  @Override
  public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
    ThreadConfig.Owner part = ThreadConfig.owner();
    if (part == null) {
      return context.proceed(name);
    }
    ConfigValue value = part.configuration().getConfigValue(name);
    return value.getValue() == null ? null : value;
  }
}
