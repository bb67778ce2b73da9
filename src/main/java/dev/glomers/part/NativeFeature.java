package dev.glomers.part;

import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeClassInitialization;
import org.graalvm.nativeimage.hosted.RuntimeReflection;

/**
 * Configures GraalVM's build of the native executable with the facts that its static analysis
 * cannot discover. Because all classes are registered here, a challenge needs no GraalVM
 * annotations.
 */
public final class NativeFeature implements Feature {
  @Override
  public void afterRegistration(AfterRegistrationAccess access) {
    // The progress bar library starts a thread, and JLine loads native libraries for the terminal.
    // Neither may happen at build time.
    RuntimeClassInitialization.initializeAtRunTime("me.tongfei", "org.jline");
  }

  /**
   * Registers every class of the project for reflection, because messages, challenges and
   * configuration objects are inspected and instantiated reflectively.
   */
  @Override
  public void beforeAnalysis(BeforeAnalysisAccess access) {
    for (String name : ClassIndex.classNames()) {
      Class<?> type = access.findClassByName(name);
      if (type != null && type != NativeFeature.class) {
        registerForReflection(type);
      }
      // SmallRye Config generates a class with this suffix for each @ConfigMapping interface.
      Class<?> mappingImplementation = access.findClassByName(name + "$$CMImpl");
      if (mappingImplementation != null) {
        registerForReflection(mappingImplementation);
      }
    }
  }

  private static void registerForReflection(Class<?> type) {
    RuntimeReflection.register(type);
    RuntimeReflection.register(type.getDeclaredConstructors());
    RuntimeReflection.register(type.getDeclaredMethods());
    RuntimeReflection.register(type.getDeclaredFields());
    RuntimeReflection.registerAllDeclaredClasses(type);
    RuntimeReflection.registerAllRecordComponents(type);
    RuntimeReflection.registerAllPermittedSubclasses(type);
  }
}
