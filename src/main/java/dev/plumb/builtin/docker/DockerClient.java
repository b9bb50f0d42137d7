package dev.plumb.builtin.docker;

import dev.plumb.change.Change;
import dev.plumb.module.Arg;
import dev.plumb.module.internal.UsesDocker;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.restore.Words;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The arguments that define which daemon the program docker talks to, and how. */
public record DockerClient(
    @Arg(
            doc =
                "The daemon: unix://PATH, tcp://HOST:PORT or ssh://USER@HOST. Default: DOCKER_HOST, or the local one.",
            example = "unix:///run/user/1000/docker.sock",
            aliases = "docker_url")
        Optional<String> dockerHost,
    @Arg(doc = "The context of docker, instead of docker_host.", example = "rootless")
        Optional<String> cliContext,
    @Arg(doc = "The program docker. Default: the one in PATH.", example = "/opt/docker/bin/docker")
        Optional<RemotePath> dockerCli,
    @Arg(
            doc = "The version of the API; auto negotiates it.",
            example = "'1.41'",
            aliases = "docker_api_version")
        Optional<String> apiVersion,
    @Arg(doc = "Whether to use TLS without verifying the daemon.") boolean tls,
    @Arg(doc = "Whether to use TLS and verify the daemon.", aliases = "tls_verify")
        boolean validateCerts,
    @Arg(
            doc = "The certificate of the daemon's CA.",
            example = "/etc/docker/ca.pem",
            aliases = {"ca_cert", "tls_ca_cert", "cacert_path"})
        Optional<RemotePath> caPath,
    @Arg(
            doc = "The certificate of the client.",
            example = "/etc/docker/cert.pem",
            aliases = {"tls_client_cert", "cert_path"})
        Optional<RemotePath> clientCert,
    @Arg(
            doc = "The private key of the client.",
            example = "/etc/docker/key.pem",
            aliases = {"tls_client_key", "key_path"})
        Optional<RemotePath> clientKey) {

  /** A spec with these arguments. */
  public interface Owner extends UsesDocker {
    DockerClient client();

    @Override
    default Command forDaemon(Command command) {
      return client().appliedTo(command);
    }
  }

  /** The arguments of the Python client that Ansible uses. */
  public record Unused(
      @Arg(
              doc =
                  "Accepted for Ansible compatibility; ignored: the keyword timeout limits a task.",
              example = "120")
          Optional<Integer> timeout,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.") boolean debug,
      @Arg(doc = "Accepted for Ansible compatibility; ignored: docker always uses the program ssh.")
          boolean useSshClient) {}

  private static final ShellScript WITH_FILES =
      ShellScript.of(DockerClient.class, "docker-client.sh");

  /** Returns the arguments as an undo log stores them. */
  public String stored() {
    return Words.join(
        Stream.of(
                dockerHost,
                cliContext,
                dockerCli,
                apiVersion,
                Optional.of(tls),
                Optional.of(validateCerts),
                caPath,
                clientCert,
                clientKey)
            .map(each -> each.map(Object::toString).orElse(""))
            .toList());
  }

  public static DockerClient read(String stored) {
    List<Optional<String>> words =
        Words.split(stored).stream()
            .map(word -> Optional.of(word).filter(_ -> !word.isEmpty()))
            .toList();
    return new DockerClient(
        words.get(0),
        words.get(1),
        words.get(2).map(RemotePath::of),
        words.get(3),
        words.get(4).equals(Optional.of("true")),
        words.get(5).equals(Optional.of("true")),
        words.get(6).map(RemotePath::of),
        words.get(7).map(RemotePath::of),
        words.get(8).map(RemotePath::of));
  }

  public List<Change> appliedTo(List<Change> changes) {
    return changes.stream().map(change -> appliedTo(change, _ -> this)).toList();
  }

  public <T> Probe<T> appliedTo(Probe<T> probe) {
    return new Probe<>(probe.questions().stream().map(this::appliedTo).toList(), probe.reader());
  }

  /**
   * Returns the change with its steps for this daemon.
   *
   * @param clients those of other hosts, which a step can read from
   */
  Change appliedTo(Change change, Function<HostName, DockerClient> clients) {
    return change.as(
        change.property(),
        change.steps().stream()
            .map(step ->
                switch (step) {
                  case Step.Run(Command command) -> new Step.Run(appliedTo(command));
                  case Step.Await await -> appliedTo(await);
                  case Step.Pipe(
                          Command command,
                          StreamSource.CommandOutput(HostName host, Command source)) ->
                      new Step.Pipe(
                          appliedTo(command),
                          new StreamSource.CommandOutput(
                              host, clients.apply(host).appliedTo(source)));
                  case Step.Pipe(Command command, StreamSource source) ->
                      new Step.Pipe(appliedTo(command), source);
                  default -> step;
                })
            .toList());
  }

  Step.Await appliedTo(Step.Await await) {
    return new Step.Await(
        appliedTo(await.condition()), await.timeout(), await.interval(), await.delay());
  }

  private Command appliedTo(Command command) {
    Map<String, String> variables = new TreeMap<>();
    dockerHost.ifPresent(
        url -> variables.put("DOCKER_HOST", url.replaceFirst("^unix:/*", "unix:///")));
    cliContext.ifPresent(name -> variables.put("DOCKER_CONTEXT", name));
    apiVersion
        .filter(version -> !version.equals("auto"))
        .ifPresent(version -> variables.put("DOCKER_API_VERSION", version));
    if (tls || validateCerts) {
      variables.put(validateCerts ? "DOCKER_TLS_VERIFY" : "DOCKER_TLS", "1");
      variables.put("PLUMB_TLS", "yes");
    }
    Map.of(
            "PLUMB_DOCKER",
            dockerCli,
            "PLUMB_CA",
            caPath,
            "PLUMB_CERT",
            clientCert,
            "PLUMB_KEY",
            clientKey)
        .forEach((name, file) -> file.ifPresent(path -> variables.put(name, path.value())));
    if (variables.keySet().stream().noneMatch(name -> name.startsWith("PLUMB_"))) {
      return command.withEnvironment(variables);
    }
    List<String> words = WITH_FILES.command(command.words().toArray(String[]::new)).words();
    return new Command(
            words,
            false,
            command.environment(),
            command.folder(),
            command.input(),
            command.timeout())
        .withEnvironment(variables);
  }
}
