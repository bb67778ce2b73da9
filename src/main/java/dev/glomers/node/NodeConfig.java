package dev.glomers.node;

import dev.glomers.runtime.Durability;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.Optional;

/** The configuration properties that apply to every node, whichever challenge it runs. */
@ConfigMapping(prefix = "glomers")
public interface NodeConfig {
  /**
   * The challenge to run, identified by the value of its {@code @Named} annotation. The default is
   * a placeholder for commands that run no node.
   */
  @WithDefault("none")
  String challenge();

  /**
   * Where a node persists its state: {@code memory} (not at all), {@code disk}, {@code seq-kv} or
   * {@code lin-kv}.
   */
  @WithDefault("memory")
  Durability durability();

  /** How long a node keeps working on pending requests after stdin has ended, before it exits. */
  @WithDefault("1s")
  Duration drainTimeout();

  /**
   * The directory for the nodes' journals, which is created if necessary and never emptied. If this
   * property is not set, the nodes share a temporary directory, in which every Maelstrom test
   * starts without journals.
   */
  Optional<String> dataDir();
}
