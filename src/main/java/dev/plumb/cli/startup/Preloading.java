package dev.plumb.cli.startup;

import dev.plumb.cli.run.Wiring;
import dev.plumb.module.Arg;
import dev.plumb.remote.ShellScript;
import dev.plumb.value.RecordComponents;
import java.lang.reflect.RecordComponent;
import java.text.DecimalFormatSymbols;
import java.util.Set;

/**
 * Initializes parts of the JDK that every run needs, on other processors, while the command line
 * and the playbooks are read. It must not initialize classes of plumb that refer to each other: two
 * threads that do so can deadlock.
 */
public final class Preloading {

  /** With "train", so that the start-up cache has this class. */
  private static final Set<String> COMMANDS =
      Set.of("ansible-playbook", "apply", "check", "plan", "up", "train");

  record Sample(@Arg(doc = "") boolean argument) {}

  private Preloading() {}

  /** Starts the threads if the command runs playbooks. They contact no host. */
  public static void begin(String[] args) {
    if (args.length > 0
        && COMMANDS.contains(args[0])
        && Runtime.getRuntime().availableProcessors() > 1) {
      Thread.ofPlatform().daemon().name("plumb-preloading").start(Preloading::run);
      Wiring.prepareConnections();
    }
  }

  private static void run() {
    // The first resource reads the index of the jar.
    String _ = ShellScript.of(ShellScript.class, "cleanup.sh").text();
    // The first annotation of each type generates a proxy class.
    RecordComponents.of(Sample.class).forEach(RecordComponent::getAnnotations);
    // sshj formats the name of a thread, which loads the locale's data.
    DecimalFormatSymbols _ = DecimalFormatSymbols.getInstance();
  }
}
