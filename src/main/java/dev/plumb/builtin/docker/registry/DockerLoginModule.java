package dev.plumb.builtin.docker.registry;

import dev.plumb.builtin.docker.DockerClient;
import dev.plumb.builtin.docker.EngineApi;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.files.FileErrors;
import dev.plumb.host.text.JsonView;
import dev.plumb.json.JsonWriter;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Logs docker in to a registry, or out. */
public final class DockerLoginModule
    implements TaskModule<DockerLoginModule.Spec, DockerLoginModule.State> {

  private static final String DOCKER_HUB = "https://index.docker.io/v1/";

  record Spec(
      @Arg(
              doc = "The registry. Default: Docker Hub.",
              example = "registry.example.org:5000",
              defaultValue = DOCKER_HUB,
              aliases = {"registry", "url"})
          String registryUrl,
      @Arg(doc = "The user.", example = "deploy") Optional<String> username,
      @Arg(doc = "The password or token.", example = "secret") Optional<Secret> password,
      @Arg(
              doc = "Whether to log in also if docker has the same user and password.",
              aliases = "reauth")
          boolean reauthorize,
      @Arg(
              doc =
                  "The file in which docker keeps logins. Default: .docker/config.json in the"
                      + " user's home directory.",
              example = "/root/.docker/config.json",
              aliases = "dockercfg_path")
          Optional<RemotePath> configPath,
      @Arg(doc = "Whether docker is logged in.", example = "absent", defaultValue = "present")
          Presence state,
      DockerClient.Unused unused,
      DockerClient client,
      Language language)
      implements DockerClient.Owner, StatesEffects {

    Spec {
      if (!registryUrl.matches("(https?://)?[\\w.-]+(:\\d+)?(/[\\w./-]*)?")) {
        throw new IllegalArgumentException(
            "must have the address of a registry, but was given \"" + registryUrl + "\"");
      }
      if (state == Presence.PRESENT && (username.isEmpty() || password.isEmpty())) {
        throw new IllegalArgumentException("must have \"username\" and \"password\"");
      }
      if (!configPath.map(RemotePath::name).orElse("config.json").equals("config.json")) {
        throw new IllegalArgumentException(
            "must have a \"config_path\" that ends with /config.json");
      }
    }

    /** The name under which docker keeps the login. */
    String registry() {
      return registryUrl.matches("(https?://)?(index\\.)?docker\\.io(/.*)?")
          ? DOCKER_HUB
          : registryUrl.replaceFirst("^https?://", "").replaceFirst("/.*", "");
    }

    private CommandBuilder docker() {
      return new CommandBuilder("docker").option("--config", configPath.map(RemotePath::parent));
    }

    private Step login() {
      return new Step.Run(
          docker()
              .add("login", "--username", username.orElseThrow(), "--password-stdin", registry())
              .build()
              .withInput(Bytes.utf8(password.orElseThrow().reveal())));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "the login to " + registryUrl);
    }
  }

  /** What docker knows about a registry. */
  sealed interface State {

    /** Docker has no login. */
    record LoggedOut() implements State {}

    /**
     * Docker has a login.
     *
     * @param password none if the registry gave docker a token instead
     */
    record LoggedIn(String username, Optional<Secret> password) implements State {}

    /** A program keeps the logins, such as a key ring. */
    record InStore() implements State {}

    /** The registry rejects the task's user or password. */
    record Rejected(String why) implements State {}

    /** Docker is not installed. */
    record NoDocker() implements State {}
  }

  private static final String QUERY =
      """
      # docker login
      command -v docker >/dev/null || exit 127
      exec cat -- "${1:-${DOCKER_CONFIG:-$HOME/.docker}/config.json}"
      """;

  // Unlike "docker login", the request stores nothing. The input has the login as docker stores it,
  // then the request.
  private static final String VERIFY =
      """
      # verify docker login
      read -r stored
      case $(cat -- "${1:-${DOCKER_CONFIG:-$HOME/.docker}/config.json}" 2>/dev/null) in *"$stored"*) exit 0 ;; esac
      %s%sapi /auth --data-binary @- >/dev/null
      """
          .formatted(DockerInspection.FAIL_IF_STOPPED, EngineApi.FUNCTION);

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("docker_login", Spec.class, "Logs docker in to a registry, or out.")
        .with(ModuleTrait.COMPARES_STATES);
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("registry login", spec.registryUrl()), spec.state())
                .with("username", spec.username())
                .with("password", spec.password()))
        .with(PathUse.Access.EDITS, spec.configPath().stream())
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    String file = spec.configPath().map(RemotePath::value).orElse("");
    Probe<State> stored =
        Probe.of(Command.shell(QUERY, file), answer -> parse(spec.registry(), answer));
    return AnsibleRule.CHECK_TRIES_REGISTRY_LOGIN.appliesTo(spec.language())
            && spec.state() == Presence.PRESENT
        ? stored.and(rejection(spec, file), (state, rejected) -> rejected.orElse(state))
        : stored;
  }

  /** Tries a password that docker does not have. Other errors are left to the login itself. */
  private static Probe<Optional<State>> rejection(Spec spec, String file) {
    String user = spec.username().orElseThrow();
    String password = spec.password().orElseThrow().reveal();
    String input =
        "\"%s\"\n%s"
            .formatted(
                Base64.getEncoder()
                    .encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8)),
                JsonWriter.write(
                    Value.object(
                        "username", user, "password", password, "serveraddress", spec.registry())));
    return Probe.of(
        Command.shell(VERIFY, file).withInput(Bytes.utf8(input)).withTimeout(Duration.ofMinutes(2)),
        answer ->
            Reading.of(
                JsonView.parseObject(answer.err())
                    .map(error -> error.text("message"))
                    .filter(message -> message.matches("(?is).*unauthorized.*"))
                    .map(State.Rejected::new)));
  }

  static Reading<State> parse(String registry, Exec.Exited answer) {
    if (answer.status() == 127) {
      return Reading.of(new State.NoDocker());
    }
    if (FileErrors.failedWith(answer, FileErrors.NO_ENTRY)) {
      return Reading.of(new State.LoggedOut());
    }
    Optional<JsonView> config = JsonView.parseObject(answer.out());
    if (!answer.succeeded() || config.isEmpty()) {
      return Reading.unreadable("docker's logins could not be read: " + answer.err().strip());
    }
    if (!config.get().text("credsStore").isEmpty()
        || config.get().map("credHelpers").containsKey(registry)) {
      return Reading.of(new State.InStore());
    }
    JsonView login = config.get().object("auths").object(registry);
    String[] parts =
        new String(Base64.getDecoder().decode(login.text("auth")), StandardCharsets.UTF_8)
            .split(":", 2);
    return Reading.of(
        parts.length < 2
            ? new State.LoggedOut()
            : new State.LoggedIn(
                parts[0],
                login.text("identitytoken").isEmpty()
                    ? Optional.of(Secret.of(parts[1]))
                    : Optional.empty()));
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    if (state instanceof State.Rejected(String why)) {
      return Plan.blocked(
          "Login rejected", "Check \"username\" and \"password\". docker reports:\n    " + why);
    }
    if (state instanceof State.NoDocker) {
      return spec.state() == Presence.ABSENT
          ? Plan.inSync()
          : Plan.blocked(
              "Docker is not installed",
              "There is no program \"docker\" on the host. Install docker first.");
    }
    if (spec.state() == Presence.ABSENT) {
      Change logout =
          Change.of(
              "login", "present", "absent", spec.docker().add("logout", spec.registry()).step());
      return switch (state) {
        case State.LoggedOut _ -> Plan.inSync();
        case State.InStore _ -> new Plan.Action<>(List.of(logout), Plan.CheckVerdict.UNKNOWN);
        default -> Plan.of(List.of(logout), new State.LoggedOut());
      };
    }
    String username = spec.username().orElseThrow();
    boolean same =
        state instanceof State.LoggedIn(String user, Optional<Secret> password)
            && user.equals(username)
            && (password.isEmpty() || password.equals(spec.password()));
    if (state instanceof State.InStore || (same && spec.reauthorize())) {
      return new Plan.Action<>(
          List.of(Change.of("login", "unknown", username, spec.login())),
          Plan.CheckVerdict.UNKNOWN);
    }
    return same
        ? Plan.inSync()
        : Plan.of(
            List.of(
                Change.of(
                    "login",
                    state instanceof State.LoggedIn(String user, var _)
                        ? user.equals(username) ? "another password" : user
                        : "absent",
                    username,
                    spec.login())),
            new State.LoggedIn(username, spec.password()));
  }

  @Override
  public Map<String, Value> result(Spec spec, State state, List<Exec> ran) {
    return spec.username()
        .filter(_ -> spec.state() == Presence.PRESENT)
        .<Map<String, Value>>map(user ->
            Map.of(
                "login_result",
                Value.object("serveraddress", spec.registryUrl(), "username", user)))
        .orElse(Map.of());
  }
}
