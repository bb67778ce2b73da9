package dev.glomers.session.beans;

import dev.glomers.support.error.UserError;
import dev.glomers.support.text.TextFiles;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** What a {@link QuickBuild} needs to know about a project's {@code pom.xml}. */
final class Pom {
  static final String NAME = "pom.xml";

  private static final Pattern OUR_PARENT = Pattern.compile("<artifactId>\\s*glomers-parent\\s*<");

  /** The POM of Glomers has the same parent, and names itself right after it. */
  private static final Pattern GLOMERS_ITSELF =
      Pattern.compile("</parent>\\s*<artifactId>glomers<");

  /** The elements that change nothing about how the sources become an application. */
  private static final Set<String> PLAIN_ELEMENTS =
      Set.of(
          "modelVersion",
          "parent",
          "groupId",
          "artifactId",
          "version",
          "name",
          "description",
          "url",
          "licenses",
          "developers",
          "scm",
          "properties",
          "repositories",
          "dependencies");

  /** The artifacts that the running Glomers consists of. */
  private static final Set<String> PRESENT_ARTIFACTS =
      Set.of("glomers", "quarkus-arc", "quarkus-jackson", "quarkus-picocli");

  private static final String RELEASE_PROPERTY = "maven.compiler.release";
  private static final String RELEASE_OF_PARENT = "17";

  private final Element project;

  private Pom(Element project) {
    this.project = project;
  }

  /**
   * Looks only at the text, so that a project is still recognized while its POM is malformed.
   *
   * @throws UserError if the POM is in the wrong encoding, and mentions Glomers
   */
  static boolean isOfBeanProject(Path file) {
    try {
      String text = Files.isRegularFile(file) ? TextFiles.read(file) : "";
      return OUR_PARENT.matcher(text).find() && !GLOMERS_ITSELF.matcher(text).find();
    } catch (CharConversionException e) {
      UserError.throwUnless(!TextFiles.mentionsGlomers(file), String.valueOf(e.getMessage()));
      return false;
    } catch (IOException unreadable) {
      return false;
    }
  }

  /**
   * Parses a POM.
   *
   * @throws UserError if the file is not well-formed XML
   */
  static Pom read(Path file) throws IOException {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      DocumentBuilder parser = factory.newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler()); // Without it, the parser prints each error.
      InputSource text = new InputSource(new StringReader(TextFiles.read(file)));
      return new Pom(parser.parse(text).getDocumentElement());
    } catch (CharConversionException e) {
      throw new UserError(String.valueOf(e.getMessage()));
    } catch (SAXParseException e) {
      throw new UserError("%s:%d: %s".formatted(NAME, e.getLineNumber(), e.getMessage()));
    } catch (SAXException | ParserConfigurationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the version of the parent POM, which is also the version of the library. */
  String libraryVersion() {
    return grandchildren("parent").stream()
        .filter(element -> element.getTagName().equals("version"))
        .map(Pom::textOf)
        .findFirst()
        .orElse("");
  }

  /** Returns the Java release for which the sources are compiled. */
  String javaRelease() {
    return grandchildren("properties").stream()
        .filter(property -> property.getTagName().equals(RELEASE_PROPERTY))
        .map(Pom::textOf)
        .findFirst()
        .orElse(RELEASE_OF_PARENT);
  }

  /** Returns whether the main sources depend on a library that Glomers does not contain. */
  boolean hasFurtherDependencies() {
    return !furtherDependencies().isEmpty();
  }

  /** Names the first thing in the POM that only Maven and Quarkus can carry out. */
  Optional<String> findNeedForFullBuild() {
    List<String> needs = new ArrayList<>();
    for (Element element : children(project)) {
      if (!PLAIN_ELEMENTS.contains(element.getTagName())) {
        needs.add("%s has the element <%s>".formatted(NAME, element.getTagName()));
      }
    }
    for (Element property : grandchildren("properties")) {
      String name = property.getTagName();
      boolean isKnown = name.equals(RELEASE_PROPERTY) && textOf(property).matches("\\d+");
      if (name.matches("(maven\\.compiler|quarkus|project\\.build)\\..*") && !isKnown) {
        needs.add("%s sets %s".formatted(NAME, name));
      }
    }
    for (Element dependency : furtherDependencies()) {
      if (childText(dependency, "groupId").startsWith("io.quarkus")) {
        needs.add("the project uses the extension " + childText(dependency, "artifactId"));
      }
    }
    return needs.stream().findFirst();
  }

  private List<Element> furtherDependencies() {
    return grandchildren("dependencies").stream()
        .filter(dependency -> !childText(dependency, "scope").equals("test"))
        .filter(dependency -> !PRESENT_ARTIFACTS.contains(childText(dependency, "artifactId")))
        .toList();
  }

  private List<Element> grandchildren(String childName) {
    return children(project).stream()
        .filter(child -> child.getTagName().equals(childName))
        .flatMap(child -> children(child).stream())
        .toList();
  }

  private static String childText(Element parent, String name) {
    return children(parent).stream()
        .filter(child -> child.getTagName().equals(name))
        .map(Pom::textOf)
        .findFirst()
        .orElse("");
  }

  private static String textOf(Element element) {
    return element.getTextContent().strip();
  }

  private static List<Element> children(Element parent) {
    List<Element> children = new ArrayList<>();
    for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
      if (node instanceof Element element) {
        children.add(element);
      }
    }
    return children;
  }
}
