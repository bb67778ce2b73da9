package dev.glomers.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.support.cleanup.CleanupScope;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeLauncherTest {
  @Test
  void overridesOfAPartBecomeQuotedOptionsOfItsNode() {
    Part part = Parts.find().get("3d").with(Map.of("glomers.data-dir", "it's mine"));
    try (CleanupScope scope = CleanupScope.open()) {
      assertThat(NodeLauncher.findOrCreate(part, scope))
          .isExecutable()
          .content()
          .contains(" node 3d-broadcast ", "'-Dglomers.data-dir=it'\\''s mine'");
    }
  }
}
