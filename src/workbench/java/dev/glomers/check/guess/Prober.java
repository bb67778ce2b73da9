package dev.glomers.check.guess;

import dev.glomers.part.Part;
import dev.glomers.session.WorkloadDetector.Reactions;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.util.List;

/** Builds a program, and sends it the requests of some parts. */
public interface Prober {
  Reactions probe(UserProgram program, List<Part> parts) throws IOException;
}
