package dev.glomers.browser.build;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.glomers.browser.patch.GenericType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import org.teavm.model.AccessLevel;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodHolder;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;

/**
 * Makes Jackson's {@link TypeReference} work in the browser. TeaVM does not know the generic
 * superclass of a class, so each subclass gets a {@code getType} method that builds its type.
 */
final class TypeReferences {
  private TypeReferences() {}

  /** Returns the type that a direct subclass of {@link TypeReference} refers to. */
  static Type typeOf(Class<?> subclass) {
    return ((ParameterizedType) subclass.getGenericSuperclass()).getActualTypeArguments()[0];
  }

  /** Rewrites a class if it is {@link TypeReference} or a direct subclass of it. */
  static void transform(ClassHolder target, ClassHolderTransformerContext context) {
    if (target.getName().equals(TypeReference.class.getName())) {
      MethodHolder constructor = target.getMethod(new MethodDescriptor("<init>", void.class));
      ProgramEmitter.create(constructor, context.getHierarchy()).exit();
    } else if (TypeReference.class.getName().equals(target.getParent())) {
      MethodHolder getType = new MethodHolder(new MethodDescriptor("getType", Type.class));
      getType.setLevel(AccessLevel.PUBLIC);
      target.addMethod(getType);
      ProgramEmitter body = ProgramEmitter.create(getType, context.getHierarchy());
      emit(typeOf(load(target.getName())), body).returnValue();
    }
  }

  private static Class<?> load(String className) {
    try {
      return Class.forName(className, false, TypeReferences.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Emits the code that creates a type. A wildcard needs the mapper, as {@code Object} does. */
  private static ValueEmitter emit(Type type, ProgramEmitter body) {
    if (!(type instanceof ParameterizedType generic)) {
      return body.constant(type instanceof Class<?> plain ? plain : Object.class).cast(Type.class);
    }
    Type[] arguments = generic.getActualTypeArguments();
    ValueEmitter array = body.constructArray(Type.class, arguments.length);
    for (int i = 0; i < arguments.length; i++) {
      array.setElement(i, emit(arguments[i], body));
    }
    return body.construct(GenericType.class, emit(generic.getRawType(), body), array)
        .cast(Type.class);
  }
}
