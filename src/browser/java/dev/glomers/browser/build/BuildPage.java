package dev.glomers.browser.build;

import dev.glomers.browser.Simulator;
import dev.glomers.browser.config.PartTable;
import dev.glomers.output.page.VisualizerHtml;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.protocol.Json;
import java.io.File;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.teavm.tooling.ConsoleTeaVMToolLog;
import org.teavm.tooling.TeaVMProblemRenderer;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.TeaVMTool;
import org.teavm.vm.TeaVMOptimizationLevel;

/**
 * The build step that writes {@code target/glomers.html}. TeaVM compiles {@link Simulator} to
 * WebAssembly, from the same classes that run on the JVM. The result is embedded in the visualizer,
 * together with TeaVM's loader script and the configuration of all parts.
 */
public final class BuildPage {
  private static final String LOADER_SCRIPT = "/org/teavm/backend/wasm/wasm-gc-runtime.min.js";

  private static final Path PAGE = Path.of("target/glomers.html");

  private BuildPage() {}

  public static void main(String... unused) throws Exception {
    for (String use : MapperUsage.ofChallenges().describe()) {
      System.err.println(
          "[WARNING] "
              + use
              + " needs Jackson's mapper, so glomers.html will refuse the runs that use it");
    }
    Map<String, Map<String, String>> parts = new TreeMap<>();
    List<Part> allParts = Parts.find().withWorkload();
    allParts.forEach(part -> parts.put(part.name(), part.rawProperties()));
    String partTableJson = Json.of(new PartTable(parts)).toString();
    try (InputStream in =
        Objects.requireNonNull(TeaVMTool.class.getResourceAsStream(LOADER_SCRIPT))) {
      String loader = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      Files.writeString(
          PAGE,
          VisualizerHtml.withSimulator(
              allParts, compileSimulator(), loader + "\nvar config = " + Json.of(partTableJson)));
    }
  }

  private static byte[] compileSimulator() throws Exception {
    TeaVMTool tool = new TeaVMTool();
    tool.setTargetType(TeaVMTargetType.WEBASSEMBLY_GC);
    tool.setTargetDirectory(new File("target/browser"));
    tool.setClassPath(
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(File::new)
            .toList());
    tool.setMainClass(Simulator.class.getName());
    tool.getTransformers().add(CodeGenerator.class.getName());
    tool.getTransformers().add(Patcher.class.getName());
    tool.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
    tool.setObfuscated(true);
    // A null dereference or an index out of bounds must throw an exception, as on the JVM.
    tool.setStrict(true);
    tool.generate();

    if (!tool.getProblemProvider().getSevereProblems().isEmpty()) {
      TeaVMProblemRenderer.describeProblems(
          tool.getDependencyInfo().getCallGraph(),
          tool.getProblemProvider(),
          new ConsoleTeaVMToolLog(false));
      throw new IllegalStateException(
          "TeaVM found the problems above; a missing method of the JDK belongs in JdkPatches");
    }
    return Files.readAllBytes(Path.of("target/browser/classes.wasm"));
  }
}
