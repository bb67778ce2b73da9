package dev.glomers.browser.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.teavm.diagnostics.AccumulationDiagnostics;
import org.teavm.diagnostics.Problem;
import org.teavm.model.ClassHierarchy;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.MethodHolder;
import org.teavm.model.MutableClassHolderSource;
import org.teavm.model.ValueType;

/** Tests that a patch which does not fit its target is an error of the build. */
class PatcherIT {
  @Test
  void replacingAMissingMethodIsAnError() {
    assertThat(errorsOfPatching(new ClassHolder("java.util.BitSet")))
        .singleElement()
        .asString()
        .contains("stream", "replaces no method of java.util.BitSet");
  }

  @Test
  void addingAMethodIsAnErrorOnlyIfItExists() {
    assertThat(errorsOfPatching(new ClassHolder("java.lang.Runtime"))).isEmpty();

    ClassHolder upgraded = new ClassHolder("java.lang.Runtime");
    upgraded.addMethod(new MethodHolder("maxMemory", ValueType.LONG));
    assertThat(errorsOfPatching(upgraded))
        .singleElement()
        .asString()
        .contains("maxMemory", "adds a method that exists in java.lang.Runtime");
  }

  private static List<String> errorsOfPatching(ClassHolder target) {
    AccumulationDiagnostics diagnostics = new AccumulationDiagnostics();
    ClassHierarchy hierarchy = new ClassHierarchy(new MutableClassHolderSource());
    Object context =
        Proxy.newProxyInstance(
            PatcherIT.class.getClassLoader(),
            new Class<?>[] {ClassHolderTransformerContext.class},
            (proxy, method, arguments) ->
                method.getName().equals("getDiagnostics") ? diagnostics : hierarchy);
    new Patcher().transformClass(target, (ClassHolderTransformerContext) context);
    return diagnostics.getSevereProblems().stream().map(Problem::getText).toList();
  }
}
