package dev.glomers.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.Secrets;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which files and profiles configure a part, in a project that each test writes. */
@Isolated("changes the launch mode and the system property user.dir")
class ConfigSourcesTest {
  private static final String GUARD = "glomers.gossip.guard";

  private final LaunchMode originalLaunchMode = LaunchMode.current();

  @TempDir Path root;

  @ConfigMapping(prefix = "tickets")
  interface TicketsConfig {
    String prefix();
  }

  /** Continuous testing runs even plain tests in the test mode, which has other profiles. */
  @BeforeEach
  void useNormalLaunchMode() {
    LaunchMode.set(LaunchMode.NORMAL);
  }

  @AfterEach
  void restoreLaunchMode() {
    LaunchMode.set(originalLaunchMode);
  }

  @BeforeEach
  void definePart() throws IOException {
    write(
        "project/config/application-7-mine.properties",
        "glomers.challenge=broadcast\nglomers.part.workload=broadcast");
  }

  /** Removes the winning file again and again, and compares each winner with SmallRye's. */
  @Test
  void standardLocationsHaveTheSamePrecedenceAsInQuarkus() throws IOException {
    List<String> files =
        List.of(
            "project/.env",
            "project/config/application-7-mine.properties",
            "project/config/application-prod.properties",
            "project/config/application.properties",
            "classes/application-7-mine.properties",
            "classes/application-prod.properties",
            "classes/application.properties",
            "classes/META-INF/microprofile-config-7-mine.properties",
            "classes/META-INF/microprofile-config.properties");
    for (String file : files) {
      write(file, (file.endsWith(".env") ? "MY_SOURCE=" : "my.source=") + file);
    }
    String userDirectory = System.getProperty("user.dir");
    for (String winner : files) {
      SmallRyeConfig standard;
      try (URLClassLoader loader = classPath(null)) {
        System.setProperty("user.dir", root.resolve("project").toString());
        standard =
            new SmallRyeConfigBuilder()
                .forClassLoader(loader)
                .addDefaultInterceptors()
                .addDefaultSources()
                .withProfiles(List.of("prod", "7-mine"))
                .build();
      } finally {
        System.setProperty("user.dir", userDirectory);
      }
      assertThat(standard.getValue("my.source", String.class)).isEqualTo(winner);
      assertThat(valueOf("my.source")).isEqualTo(winner);
      Path file = root.resolve(winner);
      Files.writeString(
          file, Files.readString(file).replace("\nmy.source=", "\n#").replace("MY_SOURCE=", "#"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "classes/application.properties,           glomers.gossip.guard=1ms",
    "classes/application.properties,           %7-mine.glomers.gossip.guard=1ms",
    "classes/application.properties,           '%7-mine,other.glomers.gossip.guard=1ms'",
    "project/config/application.properties,    %prod.glomers.gossip.guard=1ms",
    "project/.env,                             GLOMERS_GOSSIP_GUARD=1ms",
    "work/.env,                                GLOMERS_GOSSIP_GUARD=1ms",
    "work/config/application.properties,       glomers.gossip.guard=1ms",
    "work/config/application-7-mine.properties, glomers.gossip.guard=1ms"
  })
  void everyUsualPlaceOverridesTheDefault(String file, String line) throws IOException {
    write(file, line);
    assertThat(valueOf(GUARD)).isEqualTo("1ms");
  }

  @Test
  void keyOfAnInactiveProfileHasNoEffect() throws IOException {
    write("project/config/application.properties", "%dev." + GUARD + "=1ms");
    assertThat(valueOf(GUARD)).isEqualTo("20ms");
  }

  @ParameterizedTest
  @CsvSource({
    "'',            'prod,7-mine'",
    "fast,          'prod,7-mine,fast'",
    "'fast,7',      'prod,fast,7-mine'",
    "'dev,fast',    'dev,7-mine,fast'",
    "'8-other,fast', 'prod,7-mine,fast'",
    "child,         'prod,7-mine,parent,child'"
  })
  void partIsActivatedTogetherWithTheRequestedProfiles(String requested, String active)
      throws IOException {
    write("project/config/application-8-other.properties", "glomers.part.workload=echo");
    write("project/config/application.properties", "%child.quarkus.config.profile.parent=parent");
    write("project/.env", "QUARKUS_PROFILE=" + requested);
    assertThat(valueOf("quarkus.profile")).isEqualTo(active);
  }

  @Test
  void onlyProfilesThatSelectAChallengeOrAWorkloadAreParts() throws IOException {
    write("project/config/application-fast.properties", GUARD + "=1ms");
    write("project/config/application-dev.properties", "glomers.challenge=echo");
    write("classes/application.properties", "%8-keys.glomers.challenge=echo\n%slow.x=1");
    write("classes/application-9-file.properties", "glomers.part.workload=echo");
    assertThat(parts().names()).containsExactly("7-mine", "8-keys", "9-file");
  }

  @ParameterizedTest
  @CsvSource({
    "counter, glomers.part.workload=g-counter,  seq-kv stored 1s",
    "counter, glomers.part.workload=pn-counter, temporary received 0s",
    "counter, glomers.part.workload=g-counter glomers.durability=disk, disk received 0s",
    "txn,     glomers.durability=disk,          disk received 200ms",
    "txn,     glomers.gossip.interval=5ms,      temporary received 5ms"
  })
  void counterAndTxnHaveTheirOwnDefaults(String challenge, String settings, String expected)
      throws IOException {
    write(
        "project/config/application-7-mine.properties",
        "glomers.challenge=" + challenge + "\n" + settings.replace(' ', '\n'));
    assertThat(
            List.of(
                valueOf("glomers.gossip.durability"),
                valueOf("glomers.gossip.acknowledge"),
                valueOf("glomers.gossip.interval")))
        .containsExactly(expected.split(" "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "broadcast.interval",
        "counter.acknowledge",
        "kafka.log",
        "kafka.lin-kv.linger",
        "kafka.replicated.acks",
        "txn.flush-interval",
        "service-timeout"
      })
  void removedPropertyIsRejectedInAFileAndAsAVariable(String name) throws IOException {
    write("project/config/application-7-mine.properties", "glomers." + name + "=1s");
    assertThatThrownBy(() -> valueOf(GUARD))
        .hasMessageContaining("unknown property: glomers." + name);

    String variable = Secrets.toVariableName("glomers." + name);
    write("project/.env", variable + "=1s");
    assertThatThrownBy(() -> parts().get("7"))
        .hasMessageStartingWith(variable + ": no such property");
  }

  @Test
  void settingsFromOutsideTheProjectAreListedAsOverridden() throws IOException {
    write("project/config/application.properties", "glomers.gossip.ack-delay=3s");
    write("project/config/application-fast.properties", "glomers.gossip.interval=2ms");
    write("work/config/application.properties", "quarkus.profile=fast\n" + GUARD + "=1ms");
    assertThat(parts().get("7").overridden())
        .isEqualTo(Map.of(GUARD, "1ms", "glomers.gossip.interval", "2ms"));
  }

  @Test
  void partOnTheCommandLineReplacesAProfileThatOnlySelectsAChallenge() throws IOException {
    write("project/config/application-other.properties", "glomers.challenge=echo");
    write("project/.env", "QUARKUS_PROFILE=other");
    assertThat(parts().get("7").challenge()).isEqualTo("broadcast");
  }

  @Test
  void additionalProfileAppliesAlthoughASharedFileNamesTheWorkload() throws IOException {
    write("project/config/application.properties", "glomers.part.workload=echo");
    write("project/config/application-fast.properties", GUARD + "=1ms");
    write("project/.env", "QUARKUS_PROFILE=fast");
    assertThat(valueOf(GUARD)).isEqualTo("1ms");
  }

  @Test
  void profileOfALaunchModeIsNoPart() throws IOException {
    write("project/config/application-prod.properties", "glomers.part.workload=echo");
    assertThat(parts().names()).containsExactly("7-mine");
  }

  @Test
  void childOfAPartIsAPart() throws IOException {
    write("project/config/application.properties", "%kid.quarkus.config.profile.parent=7-mine");
    assertThat(parts().get("kid").challenge()).isEqualTo("broadcast");
  }

  @Test
  void cycleOfParentProfilesIsRejected() throws IOException {
    write("project/config/application.properties", "%x.quarkus.config.profile.parent=x");
    assertThatThrownBy(() -> parts().names()).hasMessageContaining("x is its own ancestor");
  }

  @Test
  void directoryOfPartsIsNotReadAgainAsTheWorkingDirectorysConfig() throws IOException {
    write("project/config/application-7-mine.properties", GUARD + "=1ms");
    write("work/config/application.properties", GUARD + "=2ms");
    Part part = parts(root.resolve("work/config")).get("7");
    assertThat(part.configuration().getValue(GUARD, String.class)).isEqualTo("1ms");
  }

  @Test
  void envFileFromWindowsIsRead() throws IOException {
    Files.writeString(root.resolve("project/.env"), "\ufeffGLOMERS_GOSSIP_GUARD=1ms\r\n");
    assertThat(valueOf(GUARD)).isEqualTo("1ms");
  }

  @ParameterizedTest
  @CsvSource({
    "project/config/application.properties,        UTF-16LE,   my.size=1",
    "project/config/application-7-mine.properties, UTF-16BE,   my.size=1",
    "classes/application.properties,               UTF-16LE,   my.size=1",
    "project/.env,                                 UTF-16LE,   MY_SIZE=1",
    "work/.env,                                    UTF-16LE,   GLOMERS_DURABILITY=disk",
    "project/config/application.properties,        ISO-8859-1, my.name=café",
    "project/config/application.properties,        ISO-8859-1, my.café=1",
    "work/.env,                                    ISO-8859-1, GLOMERS_DATA_DIR=café"
  })
  void lineInAnotherEncodingIsRejected(String file, Charset charset, String line)
      throws IOException {
    write(file, "# A first line\n");
    Files.writeString(root.resolve(file), line + "\r\n", charset, StandardOpenOption.APPEND);
    assertThatThrownBy(() -> valueOf(GUARD))
        .isInstanceOf(UserError.class)
        .hasMessageContainingAll(file.replaceAll(".*/", ""), "save the file as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"my.size=1\n", "my.size=12\n"})
  void lineInUtf8AfterUtf16IsRejected(String line) throws IOException {
    Path file = root.resolve("project/config/application.properties");
    Files.writeString(file, "# A first line\r\n", StandardCharsets.UTF_16);
    Files.writeString(file, line, StandardOpenOption.APPEND);
    assertThatThrownBy(() -> valueOf(GUARD)).hasMessageContaining("save the file as UTF-8");
  }

  @Test
  void workingFileInAnotherEncodingIsRejectedBeforeItIsAnnounced() throws IOException {
    String file = "work/config/application-7-mine.properties";
    write(file, "");
    Files.writeString(root.resolve(file), "glomers.data-dir=café", StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> parts().files()).hasMessageContaining("save the file as UTF-8");
  }

  @Test
  void settingThatIsAppendedToAnotherToolsUtf16IsNotLost() throws IOException {
    write("work/.env", "");
    Path file = Files.writeString(root.resolve("work/.env"), "OTHER=1\n", StandardCharsets.UTF_16);
    Files.writeString(file, "GLOMERS_GOSSIP_GUARD=10ms\n", StandardOpenOption.APPEND);
    assertThatThrownBy(() -> valueOf(GUARD)).hasMessageContaining("save the file as UTF-8");
  }

  @Test
  void commentsInLatin1AreHarmlessInAnEnvFile() throws IOException {
    String text = "# café\nOTHER=1\t# café\nGLOMERS_GOSSIP_GUARD=1ms # café\n";
    Files.writeString(root.resolve("project/.env"), text, StandardCharsets.ISO_8859_1);
    assertThat(valueOf(GUARD)).isEqualTo("1ms");
  }

  @Test
  void filesOfAnotherToolDoNotStopTheProgram() throws IOException {
    write("work/config/application.properties", "home=C:\\users");
    write("work/.env", "HOME=C:\\users\\me");
    Files.createDirectory(root.resolve("project/.env"));
    assertThat(valueOf(GUARD)).isEqualTo("20ms");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PASSWORD=sésame\n", "\0ENCRYPTED\0é"})
  void fileOfAnotherToolMayHaveAnyEncoding(String text) throws IOException {
    write("work/config/application.properties", "");
    for (String file : List.of("work/.env", "work/config/application.properties")) {
      Files.writeString(root.resolve(file), text, StandardCharsets.ISO_8859_1);
    }
    assertThat(valueOf(GUARD)).isEqualTo("20ms");
    assertThat(parts().files().readsWorkingDirectory()).as("announces the files").isFalse();
  }

  @Test
  void missingRequiredPropertyIsReportedWithThePartsFile() throws IOException {
    Part part = parts().get("7");
    String advice = "add it to " + root.resolve("project/config/application-7-mine.properties");
    assertThatThrownBy(() -> part.config(TicketsConfig.class))
        .hasMessageContainingAll("tickets.prefix", advice);
    assertThatThrownBy(() -> part.property("my.size", int.class, ConfigProperty.UNCONFIGURED_VALUE))
        .hasMessageContainingAll("my.size", advice);
  }

  private String valueOf(String property) throws IOException {
    return parts().get("7").configuration().getValue(property, String.class);
  }

  /** Reads the parts of the test's project, from the test's working directory and class path. */
  private Parts parts() throws IOException {
    return parts(null);
  }

  private Parts parts(@Nullable Path userDirectory) throws IOException {
    Installation project = new Installation(root, root.resolve("project/config"));
    ClassLoader loader = classPath(getClass().getClassLoader());
    return new Parts(project, userDirectory, root.resolve("work"), loader);
  }

  private URLClassLoader classPath(@Nullable ClassLoader parent) throws IOException {
    Path classes = Files.createDirectories(root.resolve("classes"));
    return new URLClassLoader(new URL[] {classes.toUri().toURL()}, parent);
  }

  /** Appends lines to a file, and creates the file if necessary. */
  private void write(String file, String lines) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, (Files.exists(path) ? Files.readString(path) : "") + "\n" + lines);
  }
}
