package dev.glomers.guest.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JvmToolTest {
  @TempDir Path root;

  @Test
  void wrapperFindsItsDirectoryByCuttingItsPathAtTheLastSlash() throws IOException {
    Files.writeString(root.resolve("mvnw"), "#!/bin/sh\ntouch \"${0%/*}/built\"\n");

    JvmTool.MAVEN.run(root, List.of());

    assertThat(root.resolve("built")).exists();
  }

  @Test
  void wrapperThatAsksForBashGetsIt() throws IOException {
    Files.writeString(
        root.resolve("gradlew"), "#!/usr/bin/env bash\nfiles=(built)\ntouch $files\n");

    JvmTool.GRADLE.run(root, List.of());

    assertThat(root.resolve("built")).exists();
  }
}
