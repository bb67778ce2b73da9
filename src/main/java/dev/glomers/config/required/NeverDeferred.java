package dev.glomers.config.required;

/**
 * Marks a {@code @ConfigMapping} that every part needs, so that {@link RequiredProperties} does not
 * postpone its check. It is an interface because reading an annotation slows down a node's start.
 */
public interface NeverDeferred {}
