package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.ClassBean;
import dev.glomers.part.Part;
import dev.glomers.support.index.ClassIndex;
import io.quarkus.arc.Arc;
import io.quarkus.arc.lookup.LookupIfProperty;
import io.quarkus.arc.lookup.LookupUnlessProperty;
import io.quarkus.arc.profile.IfBuildProfile;
import io.quarkus.arc.profile.UnlessBuildProfile;
import io.quarkus.arc.properties.IfBuildProperty;
import io.quarkus.arc.properties.UnlessBuildProperty;
import io.quarkus.runtime.LaunchMode;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Evaluates the annotations with which Quarkus makes a bean depend on a profile or a property. */
record Conditions(Part part) {
  private static final String SELECTED_ALTERNATIVES = "quarkus.arc.selected-alternatives";
  private static final String EXCLUDE_TYPES = "quarkus.arc.exclude-types";

  /**
   * Returns whether a real node could inject a bean.
   *
   * @throws InjectionException if a property of Quarkus's build may add or remove the bean
   */
  boolean isEnabled(Bean bean) {
    if (!bean.isEnabled() && property(SELECTED_ALTERNATIVES).isPresent()) {
      throw InjectionException.unsupported(
          bean, SELECTED_ALTERNATIVES, "enable an alternative with @Priority");
    }
    refuseIfRemoved(bean);
    return bean.isEnabled() && isInBuild(bean);
  }

  /** Refuses a bean that a property removes from Quarkus's build, so that a real node lacks it. */
  void refuseIfRemoved(Bean bean) {
    if (bean.declaringBean().orElse(bean) instanceof ClassBean owner
        && isExcluded(owner.beanClass())) {
      throw InjectionException.unsupported(bean, EXCLUDE_TYPES, "remove the bean with @Vetoed");
    }
  }

  /**
   * Matches a class as Quarkus does: by its name, by its simple name, by {@code package.*}, or by
   * {@code prefix.**}. A bean that a test supplies is in no index, and no property excludes it.
   */
  private boolean isExcluded(Class<?> type) {
    String inPackage = type.getPackageName() + ".*";
    for (String pattern : property(EXCLUDE_TYPES).orElse("").split("\\s*,\\s*", -1)) {
      if (List.of(type.getName(), type.getSimpleName(), inPackage).contains(pattern)
          || (pattern.endsWith(".**") && inPackage.startsWith(pattern.replace(".**", "")))) {
        return ClassIndex.classNames().contains(type.getName());
      }
    }
    return false;
  }

  /**
   * Returns whether a bean meets its build conditions. While Quarkus is running, its container
   * knows the answer for a class. Otherwise the conditions are evaluated as a build without further
   * options would evaluate them.
   */
  boolean isInBuild(Bean bean) {
    List<Boolean> results =
        bean.annotations().stream().flatMap(each -> evaluateBuildCondition(each).stream()).toList();
    if (!results.isEmpty() && bean instanceof ClassBean classBean && Arc.container() != null) {
      return classBean.existsInQuarkus();
    }
    return !results.contains(false) && bean.declaringBean().map(this::isInBuild).orElse(true);
  }

  /** Returns whether a build condition holds, or empty for any other annotation. */
  private Optional<Boolean> evaluateBuildCondition(Annotation annotation) {
    if (annotation instanceof IfBuildProfile rule) {
      return Optional.of(profileMatches(rule.value(), rule.allOf(), rule.anyOf()));
    } else if (annotation instanceof UnlessBuildProfile rule) {
      return Optional.of(!profileMatches(rule.value(), rule.allOf(), rule.anyOf()));
    } else if (annotation instanceof IfBuildProperty rule) {
      return Optional.of(propertyEquals(rule.name(), rule.stringValue(), rule.enableIfMissing()));
    } else if (annotation instanceof UnlessBuildProperty rule) {
      return Optional.of(propertyDiffers(rule.name(), rule.stringValue(), rule.enableIfMissing()));
    }
    return Optional.empty();
  }

  /**
   * Returns whether an {@code Instance}, a {@code Provider} or an {@code @All List} finds a bean.
   */
  boolean allowLookupOf(Bean bean) {
    return bean.annotations().stream().allMatch(this::allowsLookup);
  }

  private boolean allowsLookup(Annotation annotation) {
    if (annotation instanceof LookupIfProperty rule) {
      return propertyEquals(rule.name(), rule.stringValue(), rule.lookupIfMissing());
    } else if (annotation instanceof LookupUnlessProperty rule) {
      return propertyDiffers(rule.name(), rule.stringValue(), rule.lookupIfMissing());
    }
    return true;
  }

  private static boolean profileMatches(String value, String[] allOf, String[] anyOf) {
    String profile = LaunchMode.current().getDefaultProfile();
    return Stream.of(allOf).allMatch(profile::equals)
        && (value.isEmpty() || value.equals(profile))
        && (anyOf.length == 0 || List.of(anyOf).contains(profile));
  }

  private boolean propertyEquals(String name, String value, boolean ifMissing) {
    return property(name).map(value::equals).orElse(ifMissing);
  }

  private boolean propertyDiffers(String name, String value, boolean ifMissing) {
    return property(name).map(actual -> !actual.equals(value)).orElse(ifMissing);
  }

  private Optional<String> property(String name) {
    return part.configuration().getOptionalValue(name, String.class);
  }
}
