package dev.glomers.output.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ModuleBundlerTest {
  private static final String SCRIPT = "import { twice } from \"./modules/twice.js\";\ntwice();";

  @Test
  void definesEachModuleOnceAndBeforeItsImporter() {
    Map<String, String> modules =
        Map.of(
            "two.js",
            "export const TWO = 2;",
            "twice.js",
            "import { TWO } from \"./two.js\";\nexport function twice() {}");

    String bundle =
        ModuleBundler.bundle(SCRIPT + "\nimport { TWO } from \"./modules/two.js\";", modules::get);

    assertThat(bundle)
        .isEqualTo(
            """
            "use strict";
            const modules = {};
            modules["two.js"] = (() => {
            const TWO = 2;
            return { TWO };
            })();
            modules["twice.js"] = (() => {
            const { TWO } = modules["two.js"];
            function twice() {}
            return { twice };
            })();
            const { twice } = modules["twice.js"];
            twice();
            const { TWO } = modules["two.js"];\
            """);
  }

  @Test
  void rejectsCyclicImports() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ModuleBundler.bundle(SCRIPT, name -> "import { a } from \"./twice.js\";"))
        .withMessageContaining("twice.js imports itself");
  }

  @Test
  void rejectsADefaultExport() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ModuleBundler.bundle(SCRIPT, name -> "export default 2;"))
        .withMessageContaining("export default 2;");
  }
}
