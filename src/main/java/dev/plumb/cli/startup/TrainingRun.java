package dev.plumb.cli.startup;

import dev.plumb.process.ExitStatus;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks and applies sample playbooks over real SSH connections to a {@link TrainingSshServer}, in
 * a temporary directory. Classes and lambdas that it does not use are missing in the cache.
 *
 * <p>Must not fail because of something that the control machine lacks: the cache then has less and
 * plumb starts slower.
 */
final class TrainingRun {

  private static final List<String> RESOURCES =
      List.of(
          "site.yml",
          "site.ftl",
          "changes.yml",
          "hosts.yml",
          "group_vars/all.yml",
          "bin/iptables-save",
          "bin/record.services",
          "bin/systemctl",
          "ansible/changes.yml",
          "ansible/ansible.cfg",
          "ansible/hosts.yml",
          "ansible/site.yml",
          "ansible/roles/app/defaults/main.yml",
          "ansible/roles/app/handlers/main.yml",
          "ansible/roles/app/meta/argument_specs.yml",
          "ansible/roles/app/meta/main.yml",
          "ansible/roles/app/tasks/files.yml",
          "ansible/roles/app/tasks/main.yml",
          "ansible/roles/app/tasks/system.yml",
          "ansible/roles/app/templates/app.j2",
          "ansible/roles/app/vars/default.yml");

  private TrainingRun() {}

  /**
   * @param ansible whether the sample is Ansible content, which has its own cache
   */
  static void run(TrainCommand.Runner plumb, boolean ansible) throws IOException {
    Path folder = Files.createTempDirectory("plumb-training");
    try {
      for (String name : RESOURCES) {
        Path copy = folder.resolve(name);
        Files.createDirectories(copy.getParent());
        try (InputStream file = TrainingRun.class.getResourceAsStream("training/" + name)) {
          Files.copy(Objects.requireNonNull(file, name), copy);
        }
        boolean program = name.startsWith(TrainingSshServer.PROGRAMS);
        Files.setPosixFilePermissions(
            copy, PosixFilePermissions.fromString(program ? "rwxr-xr-x" : "rw-r--r--"));
      }
      OutputStream nowhere = OutputStream.nullOutputStream();
      ProcessEnvironment environment =
          ProcessEnvironment.of(
              nowhere,
              nowhere,
              ProcessEnvironment.Terminals.NONE,
              Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString()),
              ansible ? folder.resolve("ansible") : folder,
              Optional.empty(),
              (_, _) -> Optional.empty());
      try (TrainingSshServer server = TrainingSshServer.start(folder)) {
        String ssh = "ssh_port=" + server.port() + " folder=" + folder;
        if (ansible) {
          trainAnsible(plumb, environment, ssh);
        } else {
          train(plumb, environment, ssh);
        }
        trainChanges(plumb, environment, ssh, ansible);
      }
    } finally {
      PrivateFiles.delete(folder);
    }
  }

  private static void train(TrainCommand.Runner plumb, ProcessEnvironment environment, String ssh)
      throws IOException {
    Path folder = environment.workingDirectory();
    String site = folder.resolve("site.yml").toString();
    String hosts = folder.resolve("hosts.yml").toString();
    String report = "json=" + folder.resolve("report.json");
    requireReachedHosts(
        plumb.run(
            environment, "check", site, "-i", hosts, "-e", ssh, "-v", "-D", "--report", report));
    // The second apply finds the record of the first.
    for (int i = 0; i < 2; i++) {
      plumb.run(environment, "apply", site, "-i", hosts, "-e", ssh, "--tags", "in_sync");
    }
    plumb.run(environment, "check", site, "-i", hosts, "-e", ssh, "-e", "port=text");
    plumb.run(environment, "lint", site, "-i", hosts, "-e", ssh, "--list-tasks");
    plumb.run(environment, "check", site, "-i", hosts, "--no-such-option");
  }

  private static void trainAnsible(
      TrainCommand.Runner plumb, ProcessEnvironment environment, String ssh) throws IOException {
    Path folder = environment.workingDirectory();
    String site = folder.resolve("site.yml").toString();
    String hosts = folder.resolve("hosts.yml").toString();
    requireReachedHosts(
        plumb.run(environment, "check", "--ansible", site, "-i", hosts, "-e", ssh, "-D"));
    plumb.run(environment, "apply", "--ansible", site, "-i", hosts, "-e", ssh, "--tags", "in_sync");
    plumb.run(environment, "lint", "--ansible", site, "-i", hosts, "-e", ssh);
    // The second check sends the questions of the first one ahead.
    plumb.run(environment, "check", "--ansible", site, "-i", hosts, "-e", ssh);
  }

  /** The first apply creates files, and the second replaces one. */
  private static void trainChanges(
      TrainCommand.Runner plumb, ProcessEnvironment environment, String ssh, boolean ansible) {
    Path folder = environment.workingDirectory();
    List<String> apply =
        new ArrayList<>(ansible ? List.of("apply", "--ansible") : List.of("apply"));
    apply.addAll(
        List.of(
            folder.resolve("changes.yml").toString(),
            "-i",
            folder.resolve("hosts.yml").toString(),
            "--settle=auto",
            "-e",
            ssh,
            "-e"));
    for (String release : List.of("release=first", "release=second")) {
      var _ =
          plumb.run(
              environment,
              Stream.concat(apply.stream(), Stream.of(release)).toArray(String[]::new));
    }
  }

  /** A run that was cut short would leave a cache with few classes, and slow starts. */
  private static void requireReachedHosts(int status) throws IOException {
    if (status != ExitStatus.DIFFERS.number() && status != ExitStatus.TASK_FAILED.number()) {
      throw new IOException("The training run ended with status " + status);
    }
  }
}
