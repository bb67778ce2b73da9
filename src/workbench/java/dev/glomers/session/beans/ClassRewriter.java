package dev.glomers.session.beans;

import dev.glomers.simulation.world.GuardedCalls;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Prepares a class of a {@link QuickBuild} for running inside the tester's process:
 *
 * <ul>
 *   <li>A call of Quarkus's {@code Log} goes to the logger of the calling class, as it does after
 *       Quarkus's build.
 *   <li>An application-scoped class can have a client proxy, as it can after Quarkus's build.
 *   <li>Each method, each loop, each exit with an object, and each call that could end or block the
 *       process calls {@link GuardedCalls}.
 * </ul>
 *
 * <p>No change affects the operand stack at a jump, so the stack map frames stay valid.
 */
final class ClassRewriter {
  private static final String GUARD = Type.getInternalName(GuardedCalls.class);
  private static final String LOG = "io/quarkus/logging/Log";
  private static final String LOGGER = "org/jboss/logging/Logger";

  /** The guarded methods, each with the descriptor of the method of the same name in the guard. */
  private static final Map<String, String> GUARDED =
      Map.of(
          "java/lang/System.exit", "(I)V",
          "java/lang/Runtime.exit", "(Ljava/lang/Runtime;I)V",
          "java/lang/Runtime.halt", "(Ljava/lang/Runtime;I)V",
          "java/util/concurrent/CompletableFuture.join",
              "(Ljava/util/concurrent/CompletableFuture;)Ljava/lang/Object;");

  private final ClassNode type = new ClassNode();
  private final List<MethodNode> logMethods = new ArrayList<>();

  private ClassRewriter() {}

  static byte[] rewrite(byte[] classFile) {
    ClassRewriter rewriter = new ClassRewriter();
    new ClassReader(classFile).accept(rewriter.type, 0);
    rewriter.type.methods.forEach(rewriter::rewrite);
    rewriter.type.methods.addAll(rewriter.logMethods);
    rewriter.allowProxyIfNeeded();
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    rewriter.type.accept(writer);
    return writer.toByteArray();
  }

  /** A proxy is a subclass, which calls a constructor without parameters. */
  private void allowProxyIfNeeded() {
    String scope = Type.getDescriptor(ApplicationScoped.class);
    if (type.visibleAnnotations == null
        || type.visibleAnnotations.stream().noneMatch(annotation -> annotation.desc.equals(scope))
        || !type.superName.equals("java/lang/Object")) {
      return;
    }
    type.access &= ~Opcodes.ACC_FINAL;
    type.methods.forEach(method -> method.access &= ~Opcodes.ACC_FINAL);
    for (MethodNode method : type.methods) {
      if (method.name.equals("<init>") && method.desc.equals("()V")) {
        method.access &= ~Opcodes.ACC_PRIVATE;
        return;
      }
    }
    MethodVisitor constructor = type.visitMethod(Opcodes.ACC_PUBLIC, "<init>", "()V", null, null);
    constructor.visitVarInsn(Opcodes.ALOAD, 0);
    constructor.visitMethodInsn(Opcodes.INVOKESPECIAL, type.superName, "<init>", "()V", false);
    constructor.visitInsn(Opcodes.RETURN);
  }

  private void rewrite(MethodNode method) {
    Set<LabelNode> earlierLabels = new HashSet<>();
    boolean hasEntryStep = false;
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      if (instruction instanceof LabelNode label) {
        earlierLabels.add(label);
      } else if (instruction instanceof JumpInsnNode jump && earlierLabels.contains(jump.label)) {
        method.instructions.insertBefore(jump, newStep());
      } else if (instruction instanceof MethodInsnNode call) {
        findReplacement(call.owner, call.name, call.desc)
            .ifPresent(target -> method.instructions.set(call, callOf(target)));
      } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
        replaceMethodReferences(lambda.bsmArgs);
      } else if (isExitWithNewObject(instruction)) {
        method.instructions.insertBefore(instruction, new InsnNode(Opcodes.DUP));
        method.instructions.insertBefore(
            instruction,
            new MethodInsnNode(
                Opcodes.INVOKESTATIC, GUARD, "leaveWith", "(Ljava/lang/Object;)V", false));
      } else if (instruction instanceof LineNumberNode && !hasEntryStep) {
        // A stream can loop without end in the JDK's code, and only call the user's lambdas.
        method.instructions.insert(newStep());
        hasEntryStep = true;
      }
    }
  }

  /** A getter, such as a record's accessor, has no part in making the object that it returns. */
  private static boolean isExitWithNewObject(AbstractInsnNode instruction) {
    int opcode = instruction.getOpcode();
    return (opcode == Opcodes.ARETURN || opcode == Opcodes.ATHROW)
        && instruction.getPrevious().getOpcode() != Opcodes.GETFIELD;
  }

  private static MethodInsnNode newStep() {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, GUARD, "step", "()V", false);
  }

  private static MethodInsnNode callOf(Handle target) {
    return new MethodInsnNode(
        Opcodes.INVOKESTATIC,
        target.getOwner(),
        target.getName(),
        target.getDesc(),
        target.isInterface());
  }

  private void replaceMethodReferences(Object[] arguments) {
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof Handle target) {
        arguments[i] =
            findReplacement(target.getOwner(), target.getName(), target.getDesc()).orElse(target);
      }
    }
  }

  /** Returns the static method that takes the place of a method, with the same operands. */
  private Optional<Handle> findReplacement(String owner, String name, String descriptor) {
    if (owner.equals(LOG)) {
      boolean isInterface = (type.access & Opcodes.ACC_INTERFACE) != 0;
      String logMethod = addLogMethod(name, descriptor);
      return Optional.of(
          new Handle(Opcodes.H_INVOKESTATIC, type.name, logMethod, descriptor, isInterface));
    }
    return Optional.ofNullable(GUARDED.get(owner + "." + name))
        .map(guarded -> new Handle(Opcodes.H_INVOKESTATIC, GUARD, name, guarded, false));
  }

  /** Adds a static method that calls a method of this class's logger, and returns its name. */
  private String addLogMethod(String name, String descriptor) {
    int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
    MethodNode method = new MethodNode(access, "log$" + logMethods.size(), descriptor, null, null);
    method.visitLdcInsn(type.name.replace('/', '.'));
    method.visitMethodInsn(
        Opcodes.INVOKESTATIC, LOGGER, "getLogger", "(Ljava/lang/String;)L" + LOGGER + ";", false);
    int slot = 0;
    for (Type parameter : Type.getArgumentTypes(descriptor)) {
      method.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
      slot += parameter.getSize();
    }
    method.visitMethodInsn(Opcodes.INVOKEVIRTUAL, LOGGER, name, descriptor, false);
    method.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
    logMethods.add(method);
    return method.name;
  }
}
