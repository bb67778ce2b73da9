package dev.glomers.injection.container;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.IFNONNULL;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V17;

import dev.glomers.injection.discovery.Members;
import io.quarkus.arc.ClientProxy;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Generates the class of a bean's client proxies. For a bean class {@code Counter} with the method
 * {@code add}, the result corresponds to this source code:
 *
 * <pre>{@code
 * public class Counter_SimulatedProxy extends Counter implements ClientProxy {
 *   private final Supplier<Object> instance;
 *
 *   public Counter_SimulatedProxy(Supplier<Object> instance) {
 *     this.instance = instance;
 *   }
 *
 *   public Object arc_contextualInstance() {
 *     return instance.get();
 *   }
 *
 *   public long add(long delta) {
 *     // The field is still null if the constructor of Counter calls this method.
 *     return instance == null ? super.add(delta) : ((Counter) instance.get()).add(delta);
 *   }
 * }
 * }</pre>
 *
 * <p>The proxy implements as much of Quarkus's public interface {@link ClientProxy} as {@link
 * ClientProxy#unwrap} needs.
 */
final class ClientProxyGenerator {
  private static final String FIELD = "instance";
  private static final Type SUPPLIER = Type.getType(Supplier.class);
  private static final String RETURNS_OBJECT = "()Ljava/lang/Object;";
  private static final String FIND_METHOD_DESCRIPTOR =
      MethodType.methodType(MethodHandle.class, Class.class, String.class, MethodType.class)
          .toMethodDescriptorString();

  private final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);

  private final Class<?> beanClass;

  // These are internal names, such as org/example/Counter.
  private final String beanName;
  private final String proxyName;

  private ClientProxyGenerator(Class<?> beanClass) {
    this.beanClass = beanClass;
    beanName = Type.getInternalName(beanClass);
    proxyName = proxyName(beanClass).replace('.', '/');
  }

  static String proxyName(Class<?> beanClass) {
    return beanClass.getName() + "_SimulatedProxy";
  }

  /** Defines the proxy class in the package and the class loader of the bean class. */
  static Class<?> define(Class<?> beanClass) {
    byte[] classFile = new ClientProxyGenerator(beanClass).writeClass(forwardedMethods(beanClass));
    try {
      return MethodHandles.privateLookupIn(beanClass, MethodHandles.lookup())
          .defineClass(classFile);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the declared and inherited methods that a proxy forwards to the bean. */
  private static List<Method> forwardedMethods(Class<?> beanClass) {
    // The public methods include those of Object, and the default methods of interfaces.
    List<Method> methods = new ArrayList<>(List.of(beanClass.getMethods()));
    for (Class<?> type : Members.hierarchy(beanClass)) {
      methods.addAll(List.of(type.getDeclaredMethods()));
    }
    // A method replaces the one that it overrides, because a subclass comes later in the list.
    Map<String, Method> bySignature = new TreeMap<>();
    for (Method method : methods) {
      bySignature.put(method.getName() + Type.getMethodDescriptor(method), method);
    }
    return bySignature.values().stream().filter(method -> isForwarded(method, beanClass)).toList();
  }

  private static boolean isForwarded(Method method, Class<?> beanClass) {
    int modifiers = method.getModifiers();
    Class<?> declaring = method.getDeclaringClass();
    if (declaring == Object.class) {
      // As in Quarkus, a proxy keeps its own identity unless the bean overrides equals.
      return method.getName().equals("toString");
    }
    return (modifiers & (Modifier.STATIC | Modifier.FINAL | Modifier.PRIVATE)) == 0
        && (Modifier.isProtected(modifiers) || isAccessible(method, beanClass));
  }

  /** Returns whether the JVM lets the proxy call a method directly on the bean. */
  private static boolean isAccessible(Method method, Class<?> beanClass) {
    return Modifier.isPublic(method.getModifiers())
        || method.getDeclaringClass().getPackage().equals(beanClass.getPackage());
  }

  private byte[] writeClass(List<Method> methods) {
    String[] interfaces = {Type.getInternalName(ClientProxy.class)};
    writer.visit(V17, ACC_PUBLIC | ACC_SYNTHETIC, proxyName, null, beanName, interfaces);
    writer.visitField(ACC_PRIVATE | ACC_FINAL, FIELD, SUPPLIER.getDescriptor(), null, null);
    writeConstructor();
    writeContextualInstance();
    methods.forEach(this::writeForwardingMethod);
    return writer.toByteArray();
  }

  private void writeConstructor() {
    MethodVisitor code = beginMethod("<init>", Type.getMethodDescriptor(Type.VOID_TYPE, SUPPLIER));
    code.visitVarInsn(ALOAD, 0);
    code.visitMethodInsn(INVOKESPECIAL, beanName, "<init>", "()V", false);
    code.visitVarInsn(ALOAD, 0);
    code.visitVarInsn(ALOAD, 1);
    code.visitFieldInsn(PUTFIELD, proxyName, FIELD, SUPPLIER.getDescriptor());
    code.visitInsn(RETURN);
    endMethod(code);
  }

  private void writeContextualInstance() {
    MethodVisitor code = beginMethod("arc_contextualInstance", RETURNS_OBJECT);
    loadBean(code);
    code.visitInsn(ARETURN);
    endMethod(code);
  }

  private void writeForwardingMethod(Method method) {
    MethodVisitor code = beginMethod(method.getName(), Type.getMethodDescriptor(method));
    Label isConstructed = new Label();
    loadSupplier(code);
    code.visitJumpInsn(IFNONNULL, isConstructed);
    code.visitVarInsn(ALOAD, 0);
    callAndReturn(code, INVOKESPECIAL, method);

    code.visitLabel(isConstructed);
    if (isAccessible(method, beanClass)) {
      loadBean(code);
      callAndReturn(code, INVOKEVIRTUAL, method);
    } else {
      callThroughHandleAndReturn(code, method);
    }
    endMethod(code);
  }

  /** Calls a protected method of another package with the access rights of the bean class. */
  private void callThroughHandleAndReturn(MethodVisitor code, Method method) {
    String descriptor = Type.getMethodDescriptor(method);
    code.visitLdcInsn(Type.getType(beanClass));
    code.visitLdcInsn(method.getName());
    code.visitLdcInsn(Type.getMethodType(descriptor));
    String owner = Type.getInternalName(ProtectedMethods.class);
    code.visitMethodInsn(INVOKESTATIC, owner, "find", FIND_METHOD_DESCRIPTOR, false);
    loadBean(code);
    loadArguments(code, method);
    String withReceiver = "(" + Type.getDescriptor(beanClass) + descriptor.substring(1);
    String methodHandle = Type.getInternalName(MethodHandle.class);
    code.visitMethodInsn(INVOKEVIRTUAL, methodHandle, "invoke", withReceiver, false);
    code.visitInsn(Type.getReturnType(method).getOpcode(IRETURN));
  }

  private void loadSupplier(MethodVisitor code) {
    code.visitVarInsn(ALOAD, 0);
    code.visitFieldInsn(GETFIELD, proxyName, FIELD, SUPPLIER.getDescriptor());
  }

  private void loadBean(MethodVisitor code) {
    loadSupplier(code);
    code.visitMethodInsn(INVOKEINTERFACE, SUPPLIER.getInternalName(), "get", RETURNS_OBJECT, true);
    code.visitTypeInsn(CHECKCAST, beanName);
  }

  /** Calls a method on the object at the top of the stack, with the current method's arguments. */
  private void callAndReturn(MethodVisitor code, int invokeOpcode, Method method) {
    loadArguments(code, method);
    code.visitMethodInsn(
        invokeOpcode, beanName, method.getName(), Type.getMethodDescriptor(method), false);
    code.visitInsn(Type.getReturnType(method).getOpcode(IRETURN));
  }

  private static void loadArguments(MethodVisitor code, Method method) {
    int slot = 1;
    for (Type parameter : Type.getArgumentTypes(method)) {
      code.visitVarInsn(parameter.getOpcode(ILOAD), slot);
      slot += parameter.getSize();
    }
  }

  private MethodVisitor beginMethod(String name, String descriptor) {
    MethodVisitor code = writer.visitMethod(ACC_PUBLIC, name, descriptor, null, null);
    code.visitCode();
    return code;
  }

  private static void endMethod(MethodVisitor code) {
    code.visitMaxs(0, 0); // ASM computes the real sizes.
    code.visitEnd();
  }
}
