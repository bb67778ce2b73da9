package dev.glomers.browser.build;

import dev.glomers.browser.BrowserWiring;
import dev.glomers.browser.patch.JdkPatches;
import dev.glomers.browser.patch.MapperPatches;
import dev.glomers.browser.patch.MonitoringPatches;
import dev.glomers.browser.patch.PartPatches;
import dev.glomers.browser.patch.Patch;
import dev.glomers.browser.patch.RandomPatches;
import dev.glomers.browser.patch.SizePatches;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.teavm.classlib.java.lang.reflect.TRecordComponent;
import org.teavm.model.AccessLevel;
import org.teavm.model.CallLocation;
import org.teavm.model.ClassHierarchy;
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
  private static final List<Method> PATCHES =
      Stream.of(
              BrowserWiring.class,
              JdkPatches.class,
              MapperPatches.class,
              MonitoringPatches.class,
              PartPatches.class,
              RandomPatches.class,
              SizePatches.class,
              TRecordComponent.class)
          .flatMap(declaringClass -> Stream.of(declaringClass.getDeclaredMethods()))
          .filter(method -> method.isAnnotationPresent(Patch.class))
          .toList();

  @Override
  public void transformClass(ClassHolder target, ClassHolderTransformerContext context) {
    for (Method patch : PATCHES) {
      if (patch.getAnnotation(Patch.class).value().getName().equals(target.getName())) {
        apply(patch, target, context);
      }
    }
  }

  /** Applies a patch, or reports an error that fails the build if the target does not fit it. */
  private static void apply(
      Method patch, ClassHolder target, ClassHolderTransformerContext context) {
    MethodHolder method = new MethodHolder(targetDescriptor(patch));
    method.setLevel(AccessLevel.PUBLIC);
    if (!patchesInstanceMethod(patch)) {
      method.getModifiers().add(ElementModifier.STATIC);
    }
    MethodHolder original = target.getMethod(method.getDescriptor());
    boolean adds = patch.getAnnotation(Patch.class).adds();
    if (adds != (original == null)) {
      String problem = adds ? " adds a method that exists in " : " replaces no method of ";
      context
          .getDiagnostics()
          .error(new CallLocation(referenceTo(patch)), patch + problem + target.getName());
    }
    if (original != null) {
      target.removeMethod(original);
    }
    target.addMethod(method);
    forwardToPatch(method, patch, context.getHierarchy());
  }

  /** Gives a method a body that passes its arguments to the patch. */
  private static void forwardToPatch(MethodHolder method, Method patch, ClassHierarchy hierarchy) {
    // In TeaVM, variable 0 is "this", and the parameters start at 1 even in a static method.
    int firstVariable = patchesInstanceMethod(patch) ? 0 : 1;
    ProgramEmitter body = ProgramEmitter.create(method, hierarchy);
    ValueEmitter[] arguments = new ValueEmitter[patch.getParameterCount()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = body.var(firstVariable + i, patch.getParameterTypes()[i]);
    }
    ValueEmitter result = body.invoke(referenceTo(patch), arguments);
    if (patch.getReturnType() == void.class) {
      body.exit();
    } else {
      result.returnValue();
    }
  }

  private static boolean patchesInstanceMethod(Method patch) {
    return patch.getParameterCount() > 0 && patch.getParameters()[0].getName().equals("self");
  }

  private static MethodDescriptor targetDescriptor(Method patch) {
    Class<?>[] signature = signatureOf(patch);
    int first = patchesInstanceMethod(patch) ? 1 : 0;
    return new MethodDescriptor(
        patch.getName(), Arrays.copyOfRange(signature, first, signature.length));
  }

  private static MethodReference referenceTo(Method patch) {
    // TeaVM renames a class such as org.teavm.classlib.java.util.TFoo to java.util.Foo.
    String compiledName =
        patch.getDeclaringClass().getName().replaceFirst("org.teavm.classlib.(.*)T", "$1");
    return new MethodReference(
        compiledName, new MethodDescriptor(patch.getName(), signatureOf(patch)));
  }

  /** TeaVM describes a signature as the parameter types followed by the return type. */
  private static Class<?>[] signatureOf(Method patch) {
    return Stream.concat(Stream.of(patch.getParameterTypes()), Stream.of(patch.getReturnType()))
        .toArray(Class<?>[]::new);
  }
}
