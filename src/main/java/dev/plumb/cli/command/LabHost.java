package dev.plumb.cli.command;

import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.run.Inventories;
import dev.plumb.json.JsonWriter;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A host for one test: the only host of a lab that nothing else uses. */
final class LabHost {

  private static final String NODE = "node0";

  /** The other variables of a lab are those of the cluster. */
  private static final List<String> CONNECTION =
      List.of(
          "ansible_host",
          "ansible_user",
          "ansible_ssh_private_key_file",
          "ansible_ssh_known_hosts_file");

  private final String lab = "role-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
  private final LabSystem system;
  private final ProcessEnvironment environment;
  private String address = "";

  LabHost(LabSystem system, ProcessEnvironment environment) {
    this.system = system;
    this.environment = environment;
  }

  /** Creates the host; returns the exit status of the lab's script. */
  int start() {
    List<String> words = new ArrayList<>(List.of("--name", lab, "up", NODE));
    words.addAll(system.options());
    return LabScript.run(words, environment);
  }

  /** Writes an inventory in which the host belongs to each group that a play names. */
  String writeInventory(List<Playbook> playbooks) {
    Path ofLab = Path.of(LabScript.inventoryFile(lab, environment));
    Map<String, Value> all =
        Inventories.load(
                List.of(ofLab.toString()),
                Inventories.DEFAULT,
                List.of(),
                Decryption.NONE,
                ProjectOptions.DEFAULT,
                environment)
            .current()
            .vars()
            .getOrDefault(new HostName(NODE), Map.of());
    // As variables of the host, they override the group variables of the project.
    Map<String, Value> vars = new LinkedHashMap<>();
    CONNECTION.forEach(name -> vars.put(name, all.getOrDefault(name, Value.nothing())));
    vars.put("ansible_connection", Value.text("ssh"));
    vars.put("ansible_port", Value.number(22));
    address = String.valueOf(vars.get("ansible_host"));
    String host = system.hostName();
    Map<String, Value> groups = new LinkedHashMap<>();
    groups.put("all", Value.object("hosts", Value.object(host, Value.map(vars))));
    Value member = Value.object("hosts", Value.object(host, Value.nothing()));
    groupsOf(playbooks)
        .filter(group -> !group.equals(host))
        .forEach(group -> groups.putIfAbsent(group, member));
    try {
      // In the lab's directory, so that it goes with the lab; not next to the cluster's variables.
      Path file = Files.createDirectory(ofLab.resolveSibling("test")).resolve("inventory.yml");
      return Files.writeString(file, JsonWriter.pretty(Value.map(groups))).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<String> groupsOf(List<Playbook> playbooks) {
    return playbooks.stream()
        .flatMap(playbook -> playbook.plays().stream())
        .flatMap(play ->
            play.hosts() instanceof Value.Items items
                ? items.list().stream()
                : Stream.of(play.hosts()))
        .flatMap(pattern -> Stream.of(pattern.toString().split("[,:]")))
        .map(term -> term.strip().replaceFirst("^&", "").replaceFirst("\\[.*", "").replace("*", ""))
        .filter(term ->
            term.matches("[\\w.-]+") && !term.matches("localhost|127\\.0\\.0\\.1|ungrouped"));
  }

  /** Returns whether a connection leads to this host: variables can lead a task elsewhere. */
  boolean isAt(Target target) {
    return target.kind() == Target.Kind.SSH && target.address().equals(address);
  }

  /** Removes the host with its lab, if that exists. */
  void remove() {
    if (exists()) {
      LabScript.run(List.of("--name", lab, "down", "--forget"), environment);
    }
  }

  /** Prints how to use and remove the host. */
  void keep() {
    if (exists()) {
      environment
          .out()
          .println(
              "The host is kept. To log in, and to remove it:\n    plumb lab --name %1$s ssh %2$s\n    plumb lab --name %1$s down --forget"
                  .formatted(lab, NODE));
    }
  }

  private boolean exists() {
    return Files.isDirectory(
        Path.of(LabScript.inventoryFile(lab, environment)).resolveSibling("."));
  }
}
