package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.option.VaultDecryption;
import dev.plumb.cli.run.Inventories;
import dev.plumb.diagnostic.Place;
import dev.plumb.json.JsonWriter;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.InventoryListing;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** {@code plumb inventory}: prints hosts, groups and variables. */
public final class InventoryCommand implements Subcommand<InventoryCommand.Options> {

  /**
   * The options of the command.
   *
   * @param view {@code list}, {@code graph} or {@code host}
   * @param pattern the hosts of the view {@code host}
   */
  public record Options(
      String view,
      String pattern,
      List<String> inventory,
      VaultDecryption vault,
      ProjectOptions project,
      boolean showsSecrets) {}

  @Override
  public Usage usage() {
    return new Usage("inventory", "Print the groups, hosts and variables of the inventory.");
  }

  @Override
  public List<Verb> verbs() {
    return List.of(
        new Verb("list", "Print groups, hosts and variables as JSON, like ansible-inventory."),
        new Verb("graph", "Print the tree of groups and hosts."),
        new Verb("host HOST", "Print the variables of a host as JSON."));
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.verb(spec, "0..2");
    Flags.flag(spec, "The same as list.", "--list");
    Flags.flag(spec, "The same as graph.", "--graph");
    Flags.value(spec, "HOST", "The same as host HOST.", "--host");
    Flags.flag(
        spec,
        "Print passwords and encrypted values, which are masked otherwise.",
        "--show-secrets");
    HostOptions.declareInventory(spec);
    VaultDecryption.declare(spec);
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    List<String> words = new ArrayList<>(Flags.positionals(given));
    if (words.isEmpty()) {
      words.add(Flags.has(given, "--graph") ? "graph" : Flags.has(given, "--list") ? "list" : "");
      Flags.text(given, "--host").ifPresent(host -> words.addAll(0, List.of("host", host)));
      words.remove("");
    }
    String view = words.isEmpty() ? "" : words.getFirst();
    int expected = view.equals("host") ? 2 : 1;
    if (!List.of("list", "graph", "host").contains(view) || words.size() != expected) {
      throw new ParameterException(
          given.commandSpec().commandLine(),
          "SUBCOMMAND must be list, graph, or host HOST, but is \""
              + String.join(" ", words)
              + "\"");
    }
    return new Options(
        view,
        words.getLast(),
        HostOptions.inventory(given),
        VaultDecryption.read(given, environment),
        ProjectOptions.read(given, environment),
        Flags.has(given, "--show-secrets"));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    InventoryListing listing =
        Inventories.listing(options.inventory(), options.vault(), options.project(), environment);
    if (options.view().equals("graph")) {
      listing.graph().forEach(environment.out()::println);
      return ExitStatus.DONE.number();
    }
    Function<UnaryOperator<Value>, String> json =
        shown ->
            JsonWriter.indented(
                options.view().equals("list")
                    ? listing.list(shown)
                    : variables(options.pattern(), listing, shown));
    UnaryOperator<Value> masked = vars -> VarsCommand.masked("", vars, environment.redaction());
    // Other variables can contain a secret, so all are registered first.
    listing.list(masked);
    String plain = json.apply(vars -> vars);
    String text = options.showsSecrets() ? plain : json.apply(masked);
    // Programs read the names of hosts and groups, even one that equals a password.
    environment.redaction().turnOff();
    environment.out().println(text);
    if (!text.equals(plain)) {
      environment.err().println("Secrets are masked; --show-secrets prints them.");
    }
    return ExitStatus.DONE.number();
  }

  /** The variables of a host; of several hosts, keyed by host. */
  private static Value variables(
      String pattern, InventoryListing listing, UnaryOperator<Value> shown) {
    Map<String, Value> byHost = new LinkedHashMap<>();
    listing
        .inventory()
        .match(pattern, Place.NONE)
        .forEach(host -> byHost.put(host.value(), shown.apply(listing.host(host))));
    return byHost.size() == 1 ? byHost.values().iterator().next() : Value.map(byHost);
  }
}
