package dev.glomers.support.installation;

import dev.glomers.support.text.TextResources;

/** The version of this program, which the build writes to the resource {@code version.txt}. */
public final class BuildVersion {
  private BuildVersion() {}

  /**
   * Returns the version number and the Git commit, such as {@code 1.0 (5f86509)}. If the sources
   * had uncommitted changes, {@code -changed} and their digest follow the commit.
   */
  public static String text() {
    return TextResources.read("/dev/glomers/support/installation/version.txt").strip();
  }
}
