package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryConverterTest {
  private final DirectoryConverter converter = new DirectoryConverter();

  @ParameterizedTest
  @ValueSource(strings = {"~", "$HOME", "$(pwd)", "`pwd`", "\"", "a'", "-data", "a\\b", "a\nb"})
  void nameInShellSyntaxIsRefusedUnlessTheDirectoryExists(String name, @TempDir Path directory)
      throws IOException {
    String path = directory.resolve(name).resolve("journals").toString();
    assertThatIllegalArgumentException().isThrownBy(() -> converter.convert(path));

    Files.createDirectory(directory.resolve(name));
    assertThat(converter.convert(path)).isEqualTo(path);
  }

  @ParameterizedTest
  @ValueSource(strings = {"journals", "../bob's data/run-1", "/missing/v1.0~beta/café (2)"})
  void ordinaryPathIsAccepted(String path) {
    assertThat(converter.convert(path)).isEqualTo(path);
  }

  @Test
  void unsetOrEmptyPropertyNamesNoDirectory() {
    Part part = Parts.find().get("3b");
    Part withEmptyValue = part.with(Map.of("glomers.data-dir", ""));

    assertThat(part.config(NodeConfig.class).dataDir()).isEmpty();
    assertThat(withEmptyValue.config(NodeConfig.class).dataDir()).isEmpty();
  }
}
