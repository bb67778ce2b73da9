package dev.glomers.browser.build;

import dev.glomers.browser.BrowserWiring;
import dev.glomers.browser.patch.MapperPatches;
import dev.glomers.browser.patch.MonitoringPatches;
import dev.glomers.browser.wiring.WiringCompiler;
import java.util.List;
import java.util.Objects;
import org.teavm.model.ClassHierarchy;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodHolder;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;

/** A TeaVM plugin that generates the methods which cannot be written in Java as a patch. */
public final class CodeGenerator implements ClassHolderTransformer {
  @Override
  public void transformClass(ClassHolder target, ClassHolderTransformerContext context) {
    String name = target.getName();
    if (name.equals(BrowserWiring.class.getName())) {
      WiringCompiler.generateMethods(target, context.getHierarchy());
    } else if (name.equals(MapperPatches.class.getName())) {
      hardCodeTakenOverClasses(target, context.getHierarchy());
    } else if (MonitoringPatches.EMPTIED_CLASSES.contains(name)) {
      emptyAllMethods(target, context.getHierarchy());
    } else {
      TypeReferences.transform(target, context);
    }
  }

  /** The browser has too little metadata to look for annotations and customizers itself. */
  private static void hardCodeTakenOverClasses(ClassHolder patches, ClassHierarchy hierarchy) {
    String names = String.join(" ", MapperUsage.ofChallenges().takenOverClassNames());
    MethodHolder method =
        Objects.requireNonNull(
            patches.getMethod(new MethodDescriptor("takenOverClassNames", String.class)),
            "MapperPatches.takenOverClassNames is missing");
    ProgramEmitter.create(method, hierarchy).constant(" " + names + " ").returnValue();
  }

  /** Makes each void method of a class do nothing, and each boolean method return false. */
  private static void emptyAllMethods(ClassHolder target, ClassHierarchy hierarchy) {
    for (MethodHolder method : List.copyOf(target.getMethods())) {
      if (method.getResultType().equals(ValueType.VOID)) {
        ProgramEmitter.create(method, hierarchy).exit();
      } else if (method.getResultType().equals(ValueType.BOOLEAN)) {
        ProgramEmitter.create(method, hierarchy).constant(0).returnValue();
      }
    }
  }
}
