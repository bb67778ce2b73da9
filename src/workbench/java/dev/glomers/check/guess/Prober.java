package dev.glomers.check.guess;

import dev.glomers.part.Part;
import dev.glomers.session.WorkloadDetector.Reactions;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.util.List;

/** Builds a program, and sends it the requests of some parts. */
public interface Prober {
  /** Builds a program ahead of its probe, so that the build does not count as the probe's time. */
  default void build(UserProgram program) throws IOException {}

  Reactions probe(UserProgram program, List<Part> parts) throws IOException;
}
