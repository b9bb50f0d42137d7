package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.platform.commons.support.AnnotationSupport;

/** Gives tests their hosts. With {@code -Dplumb.keep=true}, a class takes those that are up. */
final class LabExtension implements BeforeAllCallback, BeforeEachCallback, ExecutionCondition {

  private static final Optional<String> OBSTACLE = obstacle();

  private static Optional<String> obstacle() {
    Optional<String> refusal = refusal("lab/requirements");
    if (refusal.isPresent() || !"false".equals(System.getProperty("plumb.lab.installs"))) {
      return refusal;
    }
    // The lab would install them, which the test command must not do unasked.
    return refusal(
        "bash",
        "-c",
        """
        source lab/lib/needs.sh
        missing=$(PATH=$PATH:/usr/sbin:/sbin missing_packages)
        [[ -z $missing ]] || { echo these packages are missing: $missing; exit 1; }
        """);
  }

  /** Returns the first clause that a command prints if it fails. */
  private static Optional<String> refusal(String... command) {
    try {
      Process asked = new ProcessBuilder(command).redirectErrorStream(true).start();
      String first = asked.inputReader().readAllAsString().lines().findFirst().orElse("");
      return Optional.of(first.replaceFirst("^lab: (.*?)[:,.](?: .*)?$", "$1"))
          .filter(_ -> asked.onExit().join().exitValue() != 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    if (OBSTACLE.isEmpty()) {
      return ConditionEvaluationResult.enabled("the lab can run here");
    }
    String why = "LEFT OUT: " + context.getDisplayName() + ", because " + OBSTACLE.get();
    System.err.println(why);
    return ConditionEvaluationResult.disabled("needs the lab: " + OBSTACLE.get());
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    LabHosts.withDefaults =
        AnnotationSupport.findAnnotation(context.getTestClass(), OnTheLab.class)
            .filter(OnTheLab::withDefaults)
            .isPresent();
    Lab lab = lab(context);
    if (Boolean.getBoolean("plumb.keep")) {
      LabHosts.lab("up", "--release", lab.release).endedWith(0);
    } else if (!AnnotationSupport.isAnnotated(context.getTestClass(), NewHosts.class)) {
      AnnotationSupport.findAnnotation(context.getTestClass(), OnTheLab.class)
          .ifPresent(wanted -> lab.replaceHosts(wanted.hosts(), wanted.packages()));
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    AnnotationSupport.findAnnotation(context.getTestMethod(), NewHosts.class)
        .or(() -> AnnotationSupport.findAnnotation(context.getTestClass(), NewHosts.class))
        .ifPresent(wanted -> lab(context).replaceHosts(wanted.value(), wanted.packages()));
  }

  // With several JVMs, each class has its own root context, and a lab for each would need new keys.
  private static Lab lab(ExtensionContext context) {
    return context
        .getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(LabExtension.class))
        .computeIfAbsent(Lab.class, _ -> new Lab(), Lab.class);
  }

  /** The lab for the whole test run: made, and removed unless it was there before. */
  private static final class Lab implements AutoCloseable {

    private static final File LOG = new File("target/" + LabHosts.NAME + "-down.log");

    private final Optional<Process> remover;
    private final String release;

    Lab() {
      boolean wasThere = !LabHosts.status("state").equals("down");
      remover = wasThere ? Optional.empty() : Optional.of(startRemover());
      // A lab that is up keeps its release, unless the property names one.
      release = System.getProperty("plumb.release", wasThere ? LabHosts.status("release") : "12");
    }

    void replaceHosts(String[] hosts, String[] packages) {
      LabHosts.replace(release, List.of(hosts), List.of(packages));
    }

    /** Starts a process that removes the lab when its input ends: also if this JVM is killed. */
    private static Process startRemover() {
      try {
        return new ProcessBuilder(
                "setsid",
                "sh",
                "-c",
                "cat; for _ in $(seq 60); do lab/lab --name \"$0\" down --forget && exit; sleep 2; done; exit 1",
                LabHosts.NAME)
            .redirectErrorStream(true)
            .redirectOutput(LOG)
            .start();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() throws IOException {
      if (remover.isPresent()) {
        remover.get().getOutputStream().close();
        assertThat(remover.get().onExit().join().exitValue()).as("see %s", LOG).isZero();
      }
    }
  }
}
