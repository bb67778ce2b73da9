package dev.glomers.browser.config;

import dev.glomers.part.Part;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The configuration of all parts (stages of a challenge, such as 3d). {@code BuildPage} embeds the
 * table in the page as JSON.
 *
 * @param parts each part's properties by name, with references such as <code>${other}</code> still
 *     unresolved. A property without a value is the empty string.
 */
public record PartTable(Map<String, Map<String, String>> parts) {
  /** Finds a part by its full name, such as {@code 3d-broadcast}, or its number, such as "3d". */
  public Part findPart(String name) {
    for (String fullName : parts.keySet()) {
      boolean hasNumber = fullName.matches("\\d.*");
      if (fullName.equals(name) || (hasNumber && fullName.startsWith(name + "-"))) {
        return new Part(fullName, List.of());
      }
    }
    throw new IllegalArgumentException("unknown part: " + name);
  }

  /** Returns the properties of a part, in which the overrides take precedence over the table. */
  public PartProperties propertiesOf(Part part, Map<String, String> overrides) {
    return new PartProperties(Objects.requireNonNull(parts.get(part.name())), overrides);
  }
}
