package dev.glomers.runtime;

import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks an injected {@link KvClient} as the client for Maelstrom's key-value store {@code lin-kv}.
 *
 * @deprecated Use {@code @Store("lin-kv")}.
 */
@Deprecated
@Qualifier
@Retention(RetentionPolicy.RUNTIME)
public @interface LinKv {}
