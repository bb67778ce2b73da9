package dev.glomers.output.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.output.diagram.XmlText;
import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.NodeKind;
import dev.glomers.spec.FormerDefaults;
import dev.glomers.spec.WhoseNodes;
import dev.glomers.support.installation.BuildVersion;
import dev.glomers.support.text.TextResources;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Builds the visualizer as one self-contained HTML file, with its styles and scripts inlined. There
 * is one factory method for each source from which the visualizer can get the events of a run.
 */
public final class VisualizerHtml {
  private static final String RESOURCES = "/dev/glomers/page/";

  private static final String DEFAULT_TITLE = "Gossip Glomers";

  /** The names of the script resources, in the order in which they are concatenated. */
  private static final List<String> SCRIPTS =
      List.of(
          "base", "source", "run", "follow", "cluster", "charts", "panels", "results", "start",
          "main");

  /** An addition to the Content Security Policy that allows requests to the file's own server. */
  private static final String ALLOW_OWN_SERVER = "; connect-src 'self'";

  /**
   * An addition to the Content Security Policy that lets the embedded simulator run in a web
   * worker. The simulator's loader needs {@code unsafe-eval}, because it creates functions from
   * strings.
   */
  private static final String ALLOW_SIMULATOR = " 'unsafe-eval'; worker-src blob:";

  private VisualizerHtml() {}

  /**
   * Returns a visualizer that offers these parts and requests simulated runs from its server.
   *
   * @param started the entries "part", "name" and "address" of the user's program with which the
   *     server was started, or an empty map if it was started with one of our solutions
   */
  public static String forServer(List<Part> parts, Map<String, String> started) {
    Map<String, Object> sourceData = new TreeMap<>();
    sourceData.put("source", "server");
    sourceData.put("parts", namesOf(parts));
    sourceData.put("textbook", namesWithTextbook(parts));
    sourceData.put("configured", configuredChallenges(parts));
    sourceData.put("started", started);
    return render(DEFAULT_TITLE, ALLOW_OWN_SERVER, sourceData);
  }

  /** Returns a visualizer that follows a {@link LiveRun} of real processes through its server. */
  public static String forLiveRun() {
    return render(DEFAULT_TITLE, ALLOW_OWN_SERVER, Map.of("source", "live"));
  }

  /** Returns a visualizer that contains the events of one finished run and needs no server. */
  static String withRecording(String title, byte[] eventLines) {
    // The best compression would take three times as long, and save only a few percent.
    String packed = gzipBase64(eventLines, Deflater.DEFAULT_COMPRESSION);
    return render(title, "", Map.of("source", "recording", "packed", packed));
  }

  /**
   * Returns a visualizer that contains the simulator and runs it in the browser, without a server.
   *
   * @param simulatorWasm the simulator as a WebAssembly module
   * @param loaderScript the JavaScript that instantiates the module
   */
  public static String withSimulator(List<Part> parts, byte[] simulatorWasm, String loaderScript) {
    return render(
        DEFAULT_TITLE,
        ALLOW_SIMULATOR,
        Map.of(
            "source",
            "simulator",
            "parts",
            namesOf(parts),
            "textbook",
            namesWithTextbook(parts),
            "packed",
            gzipBase64(simulatorWasm, Deflater.BEST_COMPRESSION),
            "loader",
            gzipBase64(loaderScript.getBytes(UTF_8), Deflater.BEST_COMPRESSION)));
  }

  private static List<String> namesOf(List<Part> parts) {
    return parts.stream().map(Part::name).toList();
  }

  private static List<String> namesWithTextbook(List<Part> parts) {
    return namesOf(parts.stream().filter(part -> part.textbookChallenge().isPresent()).toList());
  }

  /** Returns, by part, the user's challenge that runs in place of our tuned solution. */
  private static Map<String, String> configuredChallenges(List<Part> parts) {
    return parts.stream()
        .map(part -> part.with(Map.of(Solution.PROPERTY, Solution.TUNED.name())))
        .filter(part -> !part.challenge().equals(Solution.NO_CHALLENGE))
        .filter(part -> !WhoseNodes.isOurs(part.challenge()))
        .collect(Collectors.toMap(Part::name, Part::challenge));
  }

  /**
   * Fills in the HTML template. The visualizer displays untrusted output of nodes, so its Content
   * Security Policy allows only the inlined script, which is identified by its hash.
   *
   * @param policyAddition text to append to the policy's {@code script-src} directive
   * @param sourceData data about the source of events, which the scripts read from their global
   *     object {@code given}
   */
  private static String render(
      String title, String policyAddition, Map<String, Object> sourceData) {
    Map<String, Object> scriptData = new TreeMap<>(sourceData);
    scriptData.put("version", BuildVersion.text());
    scriptData.put("format", FormerDefaults.CURRENT_FORMAT);
    scriptData.put("guides", Json.ofTrustedText(readResource("guides.json")));
    scriptData.put("faults", Fault.idsFor(NodeKind.JAVA));
    scriptData.put(
        "options",
        TestOption.ALL.stream()
            .map(option -> List.of(option.name(), option.placeholder(), option.description()))
            .toList());
    String script =
        ModuleBundler.bundle(
            SCRIPTS.stream().map(name -> readResource(name + ".js")).collect(Collectors.joining()),
            name -> readResource("modules/" + name));
    return readResource("page.html")
        .replace("{policy}", "'sha256-" + sha256Base64(script) + "'" + policyAddition)
        .replace("{title}", XmlText.escape(title))
        .replace("{style}", readResource("page.css") + readResource("pictures.css"))
        .replace("{script}", script)
        .replace("{given}", Json.of(scriptData).toString().replace("<", "\\u003c"));
  }

  private static String sha256Base64(String script) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(script.getBytes(UTF_8));
      return Base64.getEncoder().encodeToString(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String gzipBase64(byte[] content, int level) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new LeveledGzipOutputStream(compressed, level)) {
      out.write(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(compressed.toByteArray());
  }

  /** A gzip stream with a chosen level of compression, which its superclass does not offer. */
  private static final class LeveledGzipOutputStream extends GZIPOutputStream {
    LeveledGzipOutputStream(OutputStream out, int level) throws IOException {
      super(out);
      def.setLevel(level);
    }
  }

  /**
   * Returns a file of the page with Unix line ends. A browser drops carriage returns before it
   * hashes a script, so the hash in the Content Security Policy must not include them either.
   */
  private static String readResource(String name) {
    return TextResources.read(RESOURCES + name);
  }
}
