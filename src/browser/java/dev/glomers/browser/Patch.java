package dev.glomers.browser;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a static method that, in the browser build, adds or replaces the method with the same name
 * and signature in another class.
 *
 * <p>If the static method's first parameter is named {@code self}, it patches an instance method,
 * and that parameter receives {@code this}. {@link Patcher} must list the class that declares the
 * patch.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Patch {
  /** The class whose method is added or replaced. */
  Class<?> value();
}
