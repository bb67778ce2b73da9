package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Members;
import dev.glomers.injection.inspection.Caveat;
import dev.glomers.injection.inspection.Inspection;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import org.jspecify.annotations.Nullable;

/**
 * A part of a bean that the simulator leaves out. The bean can be created without that part, and a
 * node that does not rely on the part works.
 *
 * @param member the field that is not injected or the method that is not called, or null if the
 *     omitted part is the bean's scope
 * @param reason names the unsupported feature and the remedy
 */
public record Omission(@Nullable Member member, InjectionException reason) {
  /**
   * Returns whether a node may rely on the omitted part. Only an unread field is known not to
   * matter.
   */
  public boolean mayMatter(Inspection code) {
    return !(member instanceof Field field) || code.mayRead(field);
  }

  Caveat toCaveat(Inspection code) {
    return new Caveat(description(), /* withholdsVerdict= */ mayMatter(code));
  }

  /** Says what is left out, and why. */
  public String description() {
    if (member == null) {
      return reason.problem();
    }
    String effect = member instanceof Field ? "is not injected" : "is never called";
    return "%s %s, because %s".formatted(Members.describe(member), effect, reason.problem());
  }
}
