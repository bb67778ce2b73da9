package dev.glomers.config;

import dev.glomers.support.index.ApplicationClasses;
import io.quarkus.runtime.configuration.QuarkusConfigBuilderCustomizer;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.util.Collection;
import java.util.List;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Builds a configuration as Quarkus does when a process starts, but from a given list of files. A
 * simulated part thereby gets the converters, interceptors, custom sources and recorded defaults
 * that its real node has.
 */
@SuppressWarnings("overrides") // The superclass declares one inherited method without varargs.
public final class QuarkusConfigBuilder extends SmallRyeConfigBuilder {
  /** The customizer that Quarkus generates for the application when it builds the application. */
  private static final String GENERATED_CUSTOMIZER = "io.quarkus.runtime.generated.RunTimeConfig";

  private final ClassLoader classLoader = ApplicationClasses.loader();

  /**
   * @param sources the sources besides the environment, the system properties and custom sources
   * @param mappings the {@code @ConfigMapping} interfaces that {@link #build} validates
   */
  public QuarkusConfigBuilder(List<ConfigSource> sources, Collection<ConfigClass> mappings) {
    forClassLoader(classLoader);
    addQuarkusCustomizers();
    withCustomizers(
        new SmallRyeConfigBuilderCustomizer() {
          @Override
          public void configBuilder(SmallRyeConfigBuilder builder) {
            builder.forClassLoader(classLoader).setAddDefaultSources(false).addSystemSources();
            builder.getMappingsBuilder().getMappings().clear();
            mappings.forEach(builder::withMapping);
            LegacyProperties.addTo(builder).withSources(sources);
            builder.withInterceptors(new SolutionInterceptor());
          }

          @Override
          public int priority() {
            return Integer.MAX_VALUE;
          }
        });
  }

  /** Builds a configuration that validates no mapping. */
  public static SmallRyeConfig buildUnvalidated(List<ConfigSource> sources) {
    return new QuarkusConfigBuilder(sources, List.of()).build();
  }

  private void addQuarkusCustomizers() {
    try {
      Object generated = classLoader.loadClass(GENERATED_CUSTOMIZER).getConstructor().newInstance();
      ((SmallRyeConfigBuilderCustomizer) generated).configBuilder(this);
    } catch (ClassNotFoundException e) {
      // Quarkus is not running, as in a plain JUnit test. Discover at run time what the build would
      // have discovered.
      withCustomizers(new QuarkusConfigBuilderCustomizer());
      addDefaultInterceptors().addDiscoveredInterceptors().addDiscoveredSecretKeysHandlers();
      addDiscoveredConverters().addDiscoveredSources();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
