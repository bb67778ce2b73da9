package dev.glomers.config;

import dev.glomers.support.index.ApplicationClasses;
import io.quarkus.runtime.configuration.QuarkusConfigBuilderCustomizer;
import io.smallrye.config.SmallRyeConfigBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The ingredients of the running application's configuration that do not depend on our files: its
 * converters, interceptors, custom sources and recorded defaults. Every further configuration of
 * this process starts from them, so a simulated node reads its properties as a real node does.
 */
public final class ConfigTemplate {
  /** The ingredients, or null if Quarkus is not running, as in a plain JUnit test. */
  private static volatile @Nullable SmallRyeConfigBuilder recorded;

  private ConfigTemplate() {}

  /** Records the content of the builder with which Quarkus starts, before our files are added. */
  public static void record(SmallRyeConfigBuilder ofQuarkus) {
    recorded = copy(ofQuarkus);
  }

  /** Returns a builder with the ingredients, the environment and the system properties. */
  static SmallRyeConfigBuilder newBuilder() {
    SmallRyeConfigBuilder template = recorded;
    SmallRyeConfigBuilder builder = template == null ? discover() : copy(template);
    return builder
        .forClassLoader(ApplicationClasses.loader())
        .addSystemSources()
        .addDefaultInterceptors()
        // A builder does not reveal its handlers of secret keys, so they cannot be copied.
        .addDiscoveredSecretKeysHandlers();
  }

  /** Returns a builder that discovers at run time what Quarkus's build would have discovered. */
  private static SmallRyeConfigBuilder discover() {
    return new SmallRyeConfigBuilder()
        .withCustomizers(new QuarkusConfigBuilderCustomizer())
        .addDiscoveredInterceptors()
        .addDiscoveredConverters()
        .addDiscoveredSources();
  }

  /** Copies a builder, except for the mappings that it would validate. */
  private static SmallRyeConfigBuilder copy(SmallRyeConfigBuilder original) {
    SmallRyeConfigBuilder copy =
        new SmallRyeConfigBuilder()
            .withSources(original.getSources())
            .withDefaultValues(original.getDefaultValues())
            .withValidator(original.getValidator())
            .setAddDiscoveredSources(original.isAddDiscoveredSources())
            .setAddDiscoveredConverters(original.isAddDiscoveredConverters())
            .setAddDiscoveredInterceptors(original.isAddDiscoveredInterceptors());
    copy.getSourceProviders().addAll(original.getSourceProviders());
    copy.getConverters().putAll(original.getConverters());
    copy.getInterceptors().addAll(original.getInterceptors());
    copy.getSecretKeys().addAll(original.getSecretKeys());
    SmallRyeConfigBuilder.MappingBuilder mappings = original.getMappingsBuilder();
    copy.getMappingsBuilder().getIgnoredPaths().addAll(mappings.getIgnoredPaths());
    copy.getMappingsBuilder().getMappingsInstances().putAll(mappings.getMappingsInstances());
    return copy;
  }
}
