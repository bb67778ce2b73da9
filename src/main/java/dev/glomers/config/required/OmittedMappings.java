package dev.glomers.config.required;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigMappings.ConfigClass;
import java.util.Map;
import java.util.NoSuchElementException;

/**
 * The mappings that a configuration lacks, because one of their properties is missing or invalid.
 *
 * @param problems a message for the user about each omitted mapping
 */
public record OmittedMappings(Map<ConfigClass, String> problems) {
  public static final OmittedMappings NONE = new OmittedMappings(Map.of());

  /** Throws a {@link ConfigurationException} with the mapping's problem if it was omitted. */
  public void requireNotOmitted(ConfigClass mapping) {
    String problem = problems.get(mapping);
    if (problem != null) {
      throw new ConfigurationException(problem);
    }
  }

  /**
   * Returns the problem of the omitted mapping whose injection caused a failure, or the failure
   * itself if it has another cause. SmallRye Config itself says only that it knows no such mapping.
   */
  public Throwable explain(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      for (Map.Entry<ConfigClass, String> entry : problems.entrySet()) {
        if (cause instanceof NoSuchElementException
            && String.valueOf(cause.getMessage()).endsWith(entry.getKey().getType().getName())) {
          return new ConfigurationException(entry.getValue());
        }
      }
    }
    return failure;
  }
}
