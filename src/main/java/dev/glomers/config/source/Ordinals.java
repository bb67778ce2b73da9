package dev.glomers.config.source;

/**
 * The priorities of the configuration sources, in ascending order. The source with the highest
 * ordinal supplies a property's value. SmallRye Config itself gives 300 to the environment and 400
 * to the system properties.
 */
public final class Ordinals {
  /** This library's {@code application.properties}, which declares it as {@code config_ordinal}. */
  public static final int DEFAULTS = 90;

  /** The official test that a part of a separate project inherits. */
  public static final int OFFICIAL_TEST = 95;

  /** {@code META-INF/microprofile-config.properties} on the class path. */
  static final int MICROPROFILE = 100;

  /** Any other {@code application.properties} on the class path. */
  static final int CLASS_PATH = 250;

  /** {@code config/application.properties} in the project. */
  static final int PROJECT = 260;

  /** {@code application.properties} in the user's directory of parts. */
  static final int USER_DIRECTORY = 262;

  /** {@code config/application.properties} in the working directory. */
  public static final int WORKING_DIRECTORY = 280;

  /** {@code .env} in the project. In dev mode and in tests, Quarkus also reads it, at 295. */
  static final int PROJECT_ENV_FILE = 296;

  /** {@code .env} in the working directory. */
  static final int WORKING_ENV_FILE = 297;

  /** Properties that code or a saved test sets for one part. */
  public static final int OVERRIDES = 1000;

  /** The list of active profiles, which outranks even that of a {@code @TestProfile}. */
  public static final int ACTIVE_PROFILES = Integer.MAX_VALUE - 1;

  private Ordinals() {}

  /**
   * Returns the ordinal of a profile's file, which overrides the shared file beside it. Files are
   * two ordinals apart, which leaves room for their {@link Tuning}.
   *
   * @param rank the position of the profile among the active profiles, starting at 1
   */
  static int ofProfile(int sharedFile, int rank) {
    return sharedFile + 2 * rank;
  }
}
