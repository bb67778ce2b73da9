package dev.glomers.node;

import dev.glomers.config.required.NeverDeferred;
import dev.glomers.runtime.Durability;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithConverter;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.Optional;

/** The configuration properties that apply to every node, whichever challenge it runs. */
@ConfigMapping(prefix = "glomers")
public interface NodeConfig extends NeverDeferred {
  /**
   * The solution that a node runs, such as {@code broadcast}: the value of the {@code @Named}
   * annotation on its class.
   *
   * <p>The default is a placeholder for commands that run no node.
   */
  @WithDefault("none")
  String challenge();

  /**
   * Which solution of a part to run: {@code tuned} for the part's own {@code glomers.challenge},
   * {@code textbook} for its {@code glomers.part.textbook}, or the name of any challenge.
   *
   * <p>The option {@code --solution} sets this property.
   */
  @WithDefault("tuned")
  String solution();

  /**
   * Where a node persists its state. Solutions that use neither gossip nor Raft ignore this
   * property.
   */
  @WithDefault("temporary")
  Durability durability();

  /**
   * How long a node keeps working on pending requests and delayed writes after stdin has ended.
   *
   * <p>Each reply restarts this time. The node then exits, and logs any unfinished work.
   */
  @WithDefault("1s")
  Duration drainTimeout();

  /**
   * The directory for the nodes' journals, which is created if necessary. The default is a
   * temporary directory.
   *
   * <p>If this property is set, a new test deletes only the journals of the durability {@code
   * temporary}. Otherwise a restarted node finds its journals, but every new test starts without
   * any. Simulated nodes write no files.
   */
  @WithConverter(DirectoryConverter.class)
  Optional<String> dataDir();
}
