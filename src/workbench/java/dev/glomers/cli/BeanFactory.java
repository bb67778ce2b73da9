package dev.glomers.cli;

import io.quarkus.arc.Arc;
import io.quarkus.arc.InstanceHandle;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import java.lang.annotation.Annotation;
import picocli.CommandLine;

/**
 * Creates picocli's objects, and takes them from Quarkus if they are beans. A user's own command
 * can therefore inject beans. Our commands are no beans, because every node would load them.
 */
final class BeanFactory implements CommandLine.IFactory {
  @Override
  public <T> T create(Class<T> type) throws Exception {
    if (Arc.container() == null) {
      return CommandLine.defaultFactory().create(type);
    }
    // If a project has exactly one command, Quarkus adds the qualifier @TopCommand to it.
    boolean isCommand = type.isAnnotationPresent(CommandLine.Command.class);
    Annotation qualifier = isCommand ? Any.Literal.INSTANCE : Default.Literal.INSTANCE;
    InstanceHandle<T> bean = Arc.container().instance(type, qualifier);
    return bean.isAvailable() ? bean.get() : CommandLine.defaultFactory().create(type);
  }
}
