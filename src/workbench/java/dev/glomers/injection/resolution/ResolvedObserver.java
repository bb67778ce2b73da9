package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Observer;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An observer, with the call that notifies it.
 *
 * @param call is empty for a {@code @Startup} bean, which is only created
 */
public record ResolvedObserver(Observer observer, Optional<Call> call) {
  Stream<Dependency> dependencies() {
    return call.stream().flatMap(each -> each.arguments().stream());
  }
}
