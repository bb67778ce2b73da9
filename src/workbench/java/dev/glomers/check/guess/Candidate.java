package dev.glomers.check.guess;

import dev.glomers.session.project.ProgramSettings;

/** A program that the user may mean for a part. */
public record Candidate(ProgramSettings program, Reason reason) {
  /** Says why a program is a candidate. */
  public enum Reason {
    CHOSEN("you have chosen it"),
    NAMED("its path names the challenge"),
    ANSWERS("it answers the challenge's requests"),
    ATTEMPTS("it seems to attempt the challenge"),
    BORROWED("it is the program of another part of the challenge"),
    UNKNOWN("its probe did not show what it solves");

    private final String clause;

    Reason(String clause) {
      this.clause = clause;
    }

    /** Returns the reason as a clause of a sentence to the user. */
    public String describe() {
      return clause;
    }
  }
}
