package dev.glomers.browser.patch;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a public static method that, in the browser build, replaces the method with the same name
 * and signature in another class. The build fails if that class declares no such method, so a patch
 * cannot silently outlive a renaming or an upgrade.
 *
 * <p>If the static method's first parameter is named {@code self}, it patches an instance method,
 * and that parameter receives {@code this}. {@code Patcher} must list the class that declares the
 * patch.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Patch {
  /** The class whose method is replaced. */
  Class<?> value();

  /**
   * Whether the patch adds a method that TeaVM's class library lacks. The build then fails if the
   * method does exist, because the patch has become unnecessary.
   */
  boolean adds() default false;
}
