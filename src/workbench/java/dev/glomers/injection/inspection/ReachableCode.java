package dev.glomers.injection.inspection;

import dev.glomers.support.files.ClassFiles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The calls and the fields in the {@linkplain UserClasses user's code} that a node can reach. A
 * method is reachable if a reachable method calls it, or if it is an instance method of a class
 * that a reachable method instantiates. All class names here are binary names.
 */
final class ReachableCode {
  private static final String STATIC_INITIALIZER = "<clinit>";

  /** The end of the descriptor of {@code Challenge.start}, and of a lambda that implements it. */
  private static final String START_PARAMETERS =
      "Ldev/glomers/runtime/Cluster;Ldev/glomers/runtime/Handlers;)V";

  /** A call of a method or constructor, with the line of the caller in a stack trace's format. */
  record Call(String className, String method, String descriptor, String caller) {
    /** Returns the called method in the form {@code java.lang.System.nanoTime()J}. */
    String target() {
      return className + "." + method + descriptor;
    }
  }

  /** The qualified name of a method, with the class name of one of its annotations. */
  record AnnotatedMethod(String name, String annotation) {}

  /** A static field, by the class that declares it. */
  record StaticField(String className, String name) {
    @Override
    public String toString() {
      return className + "." + name;
    }
  }

  private record Method(ClassNode owner, MethodNode code) {}

  private final ClassLoader loader;

  /** The parsed classes by name. The value is empty if a class is not the user's. */
  private final Map<String, Optional<ClassNode>> classes = new HashMap<>();

  // A breadth-first search reads each reached method once.
  private final Set<Method> reached = new HashSet<>();
  private final Queue<Method> unread = new ArrayDeque<>();

  // The results of the search.
  private final List<Call> calls = new ArrayList<>();
  private final List<AnnotatedMethod> annotatedMethods = new ArrayList<>();
  private final Set<StaticField> usedFields = new LinkedHashSet<>();
  private final Set<StaticField> assignedFields = new HashSet<>();
  private final Set<String> readInstanceFields = new HashSet<>();

  /**
   * Follows the code from all methods of some classes, which the loader must be able to see.
   *
   * @throws IllegalArgumentException if {@link ClassFiles} cannot parse a class
   */
  ReachableCode(List<Class<?>> roots, ClassLoader loader) {
    this.loader = loader;
    for (Class<?> root : roots) {
      if (root.isHidden()) {
        // The class of a lambda has no file. Its code is a method of the class around it.
        reach(root.getNestHost().getName(), method -> method.desc.endsWith(START_PARAMETERS));
      } else {
        reach(root.getName(), method -> true);
      }
    }
    while (!unread.isEmpty()) {
      read(unread.remove());
    }
  }

  List<Call> calls() {
    return calls;
  }

  List<AnnotatedMethod> annotatedMethods() {
    return annotatedMethods;
  }

  /** Returns the static fields that are read or assigned outside of static initializers. */
  Set<StaticField> usedFields() {
    return usedFields;
  }

  /** Returns whether a static field is assigned outside of static initializers. */
  boolean isAssigned(StaticField field) {
    return assignedFields.contains(field);
  }

  /** Returns the qualified names of the instance fields that no reachable method reads. */
  Set<String> unreadInstanceFields() {
    Set<String> names = new HashSet<>();
    for (ClassNode type : classes.values().stream().flatMap(Optional::stream).toList()) {
      type.fields.stream()
          .filter(field -> (field.access & Opcodes.ACC_STATIC) == 0)
          .forEach(field -> names.add(binaryName(type.name) + "." + field.name));
    }
    names.removeAll(readInstanceFields);
    return names;
  }

  /** Reaches the selected methods and the static initializers of a class and its supertypes. */
  private void reach(String className, Predicate<MethodNode> isSelected) {
    for (ClassNode type : withSupertypes(className)) {
      for (MethodNode code : type.methods) {
        Method method = new Method(type, code);
        if ((isSelected.test(code) || code.name.equals(STATIC_INITIALIZER))
            && reached.add(method)) {
          unread.add(method);
        }
      }
    }
  }

  /** Records the annotations, calls and fields in a method, and reaches what it uses. */
  private void read(Method method) {
    String name = binaryName(method.owner().name) + "." + method.code().name;
    if (method.code().visibleAnnotations != null) {
      for (var annotation : method.code().visibleAnnotations) {
        annotatedMethods.add(
            new AnnotatedMethod(name, Type.getType(annotation.desc).getClassName()));
      }
    }
    String location = name;
    for (AbstractInsnNode instruction : method.code().instructions) {
      if (instruction instanceof LineNumberNode line) {
        location = name + "(" + method.owner().sourceFile + ":" + line.line + ")";
      } else if (instruction instanceof MethodInsnNode call) {
        addCall(new Call(binaryName(call.owner), call.name, call.desc, location));
      } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
        for (Object argument : lambda.bsmArgs) {
          if (argument instanceof Handle body) {
            addCall(
                new Call(binaryName(body.getOwner()), body.getName(), body.getDesc(), location));
          }
        }
      } else if (instruction instanceof FieldInsnNode access && isStatic(access)) {
        addAccess(access, method);
      } else if (instruction instanceof FieldInsnNode access
          && access.getOpcode() == Opcodes.GETFIELD) {
        // The instruction may name a subtype of the class that declares the field.
        for (ClassNode type : withSupertypes(binaryName(access.owner))) {
          readInstanceFields.add(binaryName(type.name) + "." + access.name);
        }
      }
    }
  }

  private void addCall(Call call) {
    calls.add(call);
    boolean instantiates = call.method().equals("<init>");
    reach(
        call.className(),
        method ->
            (instantiates && (method.access & Opcodes.ACC_STATIC) == 0)
                || (method.name.equals(call.method()) && method.desc.equals(call.descriptor())));
  }

  private static boolean isStatic(FieldInsnNode access) {
    return access.getOpcode() == Opcodes.GETSTATIC || access.getOpcode() == Opcodes.PUTSTATIC;
  }

  private void addAccess(FieldInsnNode access, Method user) {
    String owner = binaryName(access.owner);
    reach(owner, method -> false); // The access runs only the static initializer.
    if (user.code().name.equals(STATIC_INITIALIZER)) {
      return;
    }
    // An instruction may name a subtype of the class that declares the field.
    for (ClassNode type : withSupertypes(owner)) {
      if (type.fields.stream().anyMatch(declared -> declared.name.equals(access.name))) {
        StaticField field = new StaticField(binaryName(type.name), access.name);
        usedFields.add(field);
        if (access.getOpcode() == Opcodes.PUTSTATIC) {
          assignedFields.add(field);
        }
        return;
      }
    }
  }

  /** Returns a class and then its supertypes, as far as they are the user's. */
  private List<ClassNode> withSupertypes(String className) {
    List<ClassNode> types = new ArrayList<>();
    classes
        .computeIfAbsent(className, this::parse)
        .ifPresent(
            type -> {
              types.add(type);
              types.addAll(withSupertypes(binaryName(type.superName)));
              type.interfaces.forEach(name -> types.addAll(withSupertypes(binaryName(name))));
            });
    return types;
  }

  private Optional<ClassNode> parse(String className) {
    return UserClasses.read(className, loader)
        .map(classFile -> ClassFiles.parse(classFile, ClassReader.SKIP_FRAMES));
  }

  private static String binaryName(String internalName) {
    return internalName.replace('/', '.');
  }
}
