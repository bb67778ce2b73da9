package dev.glomers.guest.rust;

import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.support.error.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The packages of a Cargo workspace, as {@code cargo metadata} describes them. */
public record CargoWorkspace(Path root, List<Binary> binaries) {
  /**
   * A program that the workspace can build.
   *
   * @param isDefault whether its package names it as {@code default-run}
   */
  public record Binary(String name, Path manifest, Path mainFile, boolean isDefault) {}

  static CargoWorkspace of(JsonNode metadata) {
    List<Binary> binaries = new ArrayList<>();
    for (JsonNode member : metadata.path("packages")) {
      Path manifest = Path.of(member.path("manifest_path").asText());
      for (JsonNode target : member.path("targets")) {
        String name = target.path("name").asText();
        if (target.path("kind").path(0).asText().equals("bin")) {
          binaries.add(
              new Binary(
                  name,
                  manifest,
                  Path.of(target.path("src_path").asText()),
                  name.equals(member.path("default_run").textValue())));
        }
      }
    }
    return new CargoWorkspace(Path.of(metadata.path("workspace_root").asText()), binaries);
  }

  /**
   * Selects a binary of the packages in or below a directory.
   *
   * @param name the value of {@code --bin}, or null to select the only or the default binary
   * @throws UserError unless exactly one binary fits; the message lists the choices
   */
  Binary select(Path directory, @Nullable String name) {
    List<Binary> choices =
        binaries.stream().filter(each -> each.manifest().startsWith(directory)).toList();
    UserError.throwUnless(!choices.isEmpty(), directory + " has no binary, only libraries");
    String names =
        choices.stream().map(Binary::name).sorted().distinct().collect(Collectors.joining(", "));
    if (name == null) {
      return only(choices)
          .or(() -> only(choices.stream().filter(Binary::isDefault).toList()))
          .orElseThrow(
              () ->
                  new UserError(
                      "the Cargo project has several binaries, so select one of these with --bin: "
                          + names));
    }
    List<Binary> named = choices.stream().filter(each -> each.name().equals(name)).toList();
    UserError.throwUnless(
        !named.isEmpty(), "the Cargo project has no binary %s, only %s".formatted(name, names));
    return only(named)
        .orElseThrow(
            () ->
                new UserError(
                    "several packages have a binary %s, so name the directory of one"
                        .formatted(name)));
  }

  private static Optional<Binary> only(List<Binary> binaries) {
    return binaries.size() == 1 ? Optional.of(binaries.get(0)) : Optional.empty();
  }
}
