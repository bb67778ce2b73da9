package dev.glomers.manual;

import static io.smallrye.config.common.utils.StringUtil.skewer;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Reads the Javadoc of configuration methods and enum constants, and converts it to Markdown. */
final class JavadocMarkdown {
  private JavadocMarkdown() {}

  /**
   * Parses the source file that declares a type, and returns the first paragraph of the comment of
   * each documented method and constant in that file as one line of Markdown, keyed by the member's
   * name. Later paragraphs hold details for the readers of the code.
   */
  static Map<String, String> readComments(Class<?> type) throws IOException {
    String file = type.getNestHost().getName().replace('.', '/') + ".java";
    Path inMain = Path.of("src/main/java", file);
    Path source = Files.exists(inMain) ? inMain : Path.of("src/workbench/java", file);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(null, files, null, null, null, files.getJavaFileObjects(source));
      CommentCollector collector = new CommentCollector(DocTrees.instance(task));
      for (CompilationUnitTree unit : task.parse()) {
        collector.scan(new TreePath(unit), null);
      }
      return collector.comments;
    }
  }

  private static String toMarkdown(List<? extends DocTree> trees) {
    return trees.stream()
        .takeWhile(tree -> !tree.toString().equals("<p>"))
        .map(JavadocMarkdown::toMarkdown)
        .collect(joining())
        .replaceAll("\\s+", " ")
        .strip();
  }

  private static String toMarkdown(DocTree tree) {
    if (tree instanceof TextTree text) {
      return text.getBody();
    } else if (tree instanceof LiteralTree code) {
      return "`" + code.getBody().getBody().strip() + "`";
    } else if (tree instanceof LinkTree link && !link.getLabel().isEmpty()) {
      return toMarkdown(link.getLabel());
    } else if (tree instanceof LinkTree link
        && link.getReference().getSignature().startsWith("#")) {
      return "`" + skewer(link.getReference().getSignature().substring(1)) + "`";
    } else if (tree.toString().matches("</?b>")) {
      return "**";
    }
    throw new AssertionError("the manual cannot show this Javadoc markup: " + tree);
  }

  private static final class CommentCollector extends TreePathScanner<Void, Void> {
    private final DocTrees trees;
    private final Map<String, String> comments = new HashMap<>();

    CommentCollector(DocTrees trees) {
      this.trees = trees;
    }

    @Override
    public Void visitMethod(MethodTree method, Void unused) {
      collect(method.getName().toString());
      return null;
    }

    @Override
    public Void visitVariable(VariableTree constant, Void unused) {
      collect(constant.getName().toString());
      return null;
    }

    private void collect(String member) {
      DocCommentTree comment = trees.getDocCommentTree(getCurrentPath());
      if (comment != null) {
        comments.put(member, toMarkdown(comment.getFullBody()));
      }
    }
  }
}
