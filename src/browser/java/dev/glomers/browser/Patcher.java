package dev.glomers.browser;

import dev.glomers.browser.wiring.WiringCompiler;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.teavm.classlib.java.lang.reflect.TRecordComponent;
import org.teavm.model.AccessLevel;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.ElementModifier;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReference;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;

/** A TeaVM plugin that applies every {@link Patch} to its target class as TeaVM loads the class. */
public final class Patcher implements ClassHolderTransformer {
  private final List<Method> patches =
      Stream.of(
              JacksonPatches.class,
              MapperPatches.class,
              PartTable.class,
              JdkPatches.class,
              MonitoringPatches.class,
              BrowserWiring.class,
              TRecordComponent.class)
          .flatMap(declaringClass -> Stream.of(declaringClass.getMethods()))
          .filter(method -> method.isAnnotationPresent(Patch.class))
          .toList();

  @Override
  public void transformClass(ClassHolder target, ClassHolderTransformerContext context) {
    if (target.getName().equals(BrowserWiring.class.getName())) {
      WiringCompiler.generateMethods(target, context.getHierarchy());
    }
    if (target.getName().equals(MapperPatches.class.getName())) {
      hardCodeTakenOverClasses(target, context);
    }
    TypeReferences.transform(target, context);
    if (MonitoringPatches.EMPTIED_CLASSES.contains(target.getName())) {
      MonitoringPatches.emptyAllMethods(target, context);
    }
    for (Method patch : patches) {
      if (patch.getAnnotation(Patch.class).value().getName().equals(target.getName())) {
        apply(patch, target, context);
      }
    }
  }

  /** The browser has too little metadata to look for annotations and customizers itself. */
  private static void hardCodeTakenOverClasses(
      ClassHolder patches, ClassHolderTransformerContext context) {
    String names = String.join(" ", MapperUsage.ofChallenges().takenOverClassNames());
    MethodHolder method =
        patches.getMethod(new MethodDescriptor("takenOverClassNames", String.class));
    ProgramEmitter.create(method, context.getHierarchy()).constant(" " + names + " ").returnValue();
  }

  /** Gives the target class a method that passes its arguments to the patch. */
  private static void apply(
      Method patch, ClassHolder target, ClassHolderTransformerContext context) {
    // TeaVM describes a signature as the parameter types followed by the return type.
    Class<?>[] patchSignature =
        Stream.concat(Stream.of(patch.getParameterTypes()), Stream.of(patch.getReturnType()))
            .toArray(Class<?>[]::new);
    boolean isInstanceMethod =
        patch.getParameterCount() > 0 && patch.getParameters()[0].getName().equals("self");
    Class<?>[] targetSignature =
        isInstanceMethod
            ? Arrays.copyOfRange(patchSignature, 1, patchSignature.length)
            : patchSignature;

    MethodHolder method = new MethodHolder(new MethodDescriptor(patch.getName(), targetSignature));
    method.setLevel(AccessLevel.PUBLIC);
    if (!isInstanceMethod) {
      method.getModifiers().add(ElementModifier.STATIC);
    }
    MethodHolder original = target.getMethod(method.getDescriptor());
    if (original != null) {
      target.removeMethod(original);
    }
    target.addMethod(method);

    // In TeaVM, variable 0 is "this", and the parameters start at 1 even in a static method.
    int firstVariable = isInstanceMethod ? 0 : 1;
    ProgramEmitter body = ProgramEmitter.create(method, context.getHierarchy());
    ValueEmitter[] arguments = new ValueEmitter[patch.getParameterCount()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = body.var(firstVariable + i, patchSignature[i]);
    }
    MethodReference patchReference =
        new MethodReference(
            compiledName(patch.getDeclaringClass()),
            new MethodDescriptor(patch.getName(), patchSignature));
    ValueEmitter result = body.invoke(patchReference, arguments);
    if (patch.getReturnType() == void.class) {
      body.exit();
    } else {
      result.returnValue();
    }
  }

  /**
   * Returns a class's name in the compiled program. TeaVM renames a class such as {@code
   * org.teavm.classlib.java.util.TFoo} to {@code java.util.Foo}; other classes keep their names.
   */
  private static String compiledName(Class<?> type) {
    return type.getName().replaceFirst("org.teavm.classlib.(.*)T", "$1");
  }
}
