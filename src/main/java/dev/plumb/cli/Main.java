package dev.plumb.cli;

import dev.plumb.cli.startup.Preloading;
import dev.plumb.process.ProcessEnvironment;
import java.util.Locale;

/** Starts the process. */
public final class Main {

  private Main() {}

  public static void main(String[] args) {
    // Messages are in English. The tables of other locales would also take long to load.
    Locale.setDefault(Locale.US);
    Preloading.begin(args); // startup: head-start
    int status = new Cli(ProcessEnvironment.ofProcess()).run(args);
    // System.exit searches all jars for a logger, but only it writes the start-up cache.
    if (args.length == 0 || !args[0].equals("train")) { // startup: halt
      Runtime.getRuntime().halt(status);
    }
    System.exit(status);
  }
}
