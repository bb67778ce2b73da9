package dev.glomers.node;

import dev.glomers.runtime.Durability;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.Optional;

/** The settings of every node, whichever challenge it runs. */
@ConfigMapping(prefix = "glomers")
public interface NodeConfig {
  /** The {@code @Named} name of the challenge; a command that runs no node needs none. */
  @WithDefault("none")
  String challenge();

  /** Where a node keeps its state: {@code memory}, {@code disk}, {@code seq-kv}, {@code lin-kv}. */
  @WithDefault("memory")
  Durability durability();

  /** How long to wait for unanswered requests after the end of the input. */
  @WithDefault("1s")
  Duration drainTimeout();

  /**
   * The directory for journals, which is created if needed and never emptied. Without it, the nodes
   * share a temporary directory, in which every test of Maelstrom starts without journals.
   */
  Optional<String> dataDir();
}
