package dev.plumb.builtin.docker.service;

import dev.plumb.builtin.docker.ByteSize;
import dev.plumb.builtin.docker.ImageName;
import dev.plumb.builtin.docker.service.ServiceField.Kind;
import dev.plumb.builtin.docker.service.ServiceOptions.Decimal;
import dev.plumb.builtin.docker.service.ServiceOptions.Logging;
import dev.plumb.builtin.docker.service.ServiceOptions.Mount;
import dev.plumb.builtin.docker.service.ServiceOptions.Placement;
import dev.plumb.builtin.docker.service.ServiceOptions.Port;
import dev.plumb.builtin.docker.service.ServiceOptions.Resources;
import dev.plumb.builtin.docker.service.ServiceOptions.Restart;
import dev.plumb.builtin.docker.service.ServiceOptions.TaskHealthcheck;
import dev.plumb.builtin.docker.service.ServiceOptions.Time;
import dev.plumb.builtin.docker.service.ServiceOptions.Update;
import dev.plumb.diagnostic.Place;
import dev.plumb.host.text.JsonView;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Translates the arguments of a task into the fields of docker's ServiceSpec that they name. */
final class ServiceFields {

  private static final String TASK = "TaskTemplate.";
  private static final String CONTAINER = TASK + "ContainerSpec.";

  private final List<ServiceField> fields = new ArrayList<>();

  private ServiceFields() {}

  /**
   * @param ids those of networks, secrets and configs: docker stores them instead of names
   */
  static List<ServiceField> of(SwarmServiceSpec spec, Map<String, String> ids) {
    ServiceFields all = new ServiceFields();
    all.container(spec, ids);
    all.connections(spec, ids);
    all.scheduling(spec);
    return List.copyOf(all.fields);
  }

  /**
   * Returns the main fields of a service by the names of their arguments, without its variables.
   */
  static Value describe(SwarmServiceState.Service service) {
    JsonView spec = new JsonView(service.spec());
    JsonView task = spec.object("TaskTemplate");
    JsonView container = task.object("ContainerSpec");
    return Value.object(
        "image", container.text("Image"),
        "command", container.texts("Command"),
        "args", container.texts("Args"),
        "user", container.text("User"),
        "labels", spec.map("Labels"),
        "container_labels", container.map("Labels"),
        "constraints", task.object("Placement").texts("Constraints"),
        "mode", service.isGlobal() ? "global" : "replicated",
        "replicas",
            service.isGlobal()
                ? Value.nothing()
                : Value.number(spec.object("Mode").object("Replicated").number("Replicas")));
  }

  private void container(SwarmServiceSpec spec, Map<String, String> ids) {
    add(
        "image",
        CONTAINER + "Image",
        Kind.IMAGE,
        Optional.ofNullable(ids.get(SwarmServiceState.IMAGE))
            .map(ImageName::of)
            .or(spec::image)
            .map(one -> one.withTag("latest")));
    add("command", CONTAINER + "Command", spec.command().map(ServiceOptions::words));
    add("args", CONTAINER + "Args", spec.args());
    add("env", CONTAINER + "Env", Kind.VARIABLES, spec.env().map(ServiceOptions::variables));
    add("mounts", CONTAINER + "Mounts", Kind.SET, each(spec.mounts(), ServiceFields::mount));
    add("container_labels", CONTAINER + "Labels", spec.containerLabels());
    add("user", CONTAINER + "User", spec.user());
    add("groups", CONTAINER + "Groups", Kind.SET, spec.groups());
    add("working_dir", CONTAINER + "Dir", spec.workingDir());
    add("hostname", CONTAINER + "Hostname", spec.hostname());
    add("dns", CONTAINER + "DNSConfig.Nameservers", spec.dns());
    add("dns_search", CONTAINER + "DNSConfig.Search", spec.dnsSearch());
    add("dns_options", CONTAINER + "DNSConfig.Options", Kind.SET, spec.dnsOptions());
    add(
        "hosts",
        CONTAINER + "Hosts",
        Kind.SET,
        spec.hosts()
            .map(all ->
                all.entrySet().stream().map(one -> one.getValue() + " " + one.getKey()).toList()));
    add("sysctls", CONTAINER + "Sysctls", spec.sysctls());
    add("init", CONTAINER + "Init", Kind.EXPLICIT, spec.init());
    add("read_only", CONTAINER + "ReadOnly", spec.readOnly());
    add("tty", CONTAINER + "TTY", spec.tty());
    add("cap_add", CONTAINER + "CapabilityAdd", Kind.SET, each(spec.capAdd(), ServiceFields::cap));
    add(
        "cap_drop",
        CONTAINER + "CapabilityDrop",
        Kind.SET,
        each(spec.capDrop(), ServiceFields::cap));
    add("stop_signal", CONTAINER + "StopSignal", spec.stopSignal());
    add("stop_grace_period", CONTAINER + "StopGracePeriod", Kind.EXPLICIT, spec.stopGracePeriod());
    add("logging.driver", TASK + "LogDriver.Name", spec.logging().flatMap(Logging::driver));
    add("logging.options", TASK + "LogDriver.Options", spec.logging().flatMap(Logging::options));
    spec.healthcheck().ifPresent(this::healthcheck);
  }

  private void healthcheck(TaskHealthcheck check) {
    String path = CONTAINER + "Healthcheck.";
    add(
        "healthcheck.test",
        path + "Test",
        check
            .test()
            .map(test ->
                test instanceof Value.Items
                    ? ServiceOptions.words(test)
                    : List.of("CMD-SHELL", test.toString())));
    add("healthcheck.interval", path + "Interval", check.interval());
    add("healthcheck.timeout", path + "Timeout", check.timeout());
    add("healthcheck.retries", path + "Retries", check.retries());
    add("healthcheck.start_period", path + "StartPeriod", check.startPeriod());
  }

  private void connections(SwarmServiceSpec spec, Map<String, String> ids) {
    add(
        "networks",
        TASK + "Networks",
        Kind.SET,
        each(
            spec.networks().map(_ -> spec.attachments()),
            one ->
                Value.object(
                    "Target",
                    ids.getOrDefault(one.name(), ""),
                    "Aliases",
                    one.aliases(),
                    "DriverOpts",
                    one.options())));
    add("publish", "EndpointSpec.Ports", Kind.SET, each(spec.publish(), ServiceFields::port));
    add("endpoint_mode", "EndpointSpec.Mode", spec.endpointMode());
    add(
        "secrets",
        CONTAINER + "Secrets",
        Kind.SET,
        each(spec.secrets(), one -> one.reference(ids)));
    add(
        "configs",
        CONTAINER + "Configs",
        Kind.SET,
        each(spec.configs(), one -> one.reference(ids)));
  }

  /** Returns whether a change of a property leaves the running containers of a service alone. */
  static boolean keepsTasks(String property) {
    // The last one only accompanies other changes.
    return property.matches(
        "service|labels|replicas|(update|rollback)_config\\..*|settings that .*");
  }

  private void scheduling(SwarmServiceSpec spec) {
    add("labels", "Labels", spec.labels());
    add(
        "replicas",
        "Mode.Replicated.Replicas",
        Kind.EXPLICIT,
        Optional.of(spec.replicas()).filter(number -> number >= 0));
    spec.placement().ifPresent(this::placement);
    spec.limits().ifPresent(limits -> resources("limits", "Limits", limits));
    spec.reservations().ifPresent(some -> resources("reservations", "Reservations", some));
    spec.restartConfig().ifPresent(this::restart);
    spec.updateConfig().ifPresent(update -> update("update_config", "UpdateConfig", update));
    spec.rollbackConfig().ifPresent(update -> update("rollback_config", "RollbackConfig", update));
  }

  private void placement(Placement placement) {
    String path = TASK + "Placement.";
    add("placement.constraints", path + "Constraints", Kind.SET, placement.constraints());
    add(
        "placement.preferences",
        path + "Preferences",
        each(
            placement.preferences(),
            one -> Value.object("Spread", Value.object("SpreadDescriptor", one.spread()))));
    add("placement.replicas_max_per_node", path + "MaxReplicas", placement.replicasMaxPerNode());
  }

  private void resources(String name, String key, Resources resources) {
    String path = TASK + "Resources." + key;
    add(
        name + ".cpus",
        path + ".NanoCPUs",
        resources.cpus().map(cpus -> cpus.value().movePointRight(9).longValue()));
    add(name + ".memory", path + ".MemoryBytes", resources.memory().map(ByteSize::bytes));
  }

  private void restart(Restart restart) {
    String path = TASK + "RestartPolicy.";
    add("restart_config.condition", path + "Condition", restart.condition());
    add("restart_config.delay", path + "Delay", Kind.EXPLICIT, restart.delay());
    add("restart_config.max_attempts", path + "MaxAttempts", restart.maxAttempts());
    add("restart_config.window", path + "Window", restart.window());
  }

  private void update(String name, String path, Update update) {
    add(name + ".parallelism", path + ".Parallelism", Kind.EXPLICIT, update.parallelism());
    add(name + ".delay", path + ".Delay", update.delay());
    add(name + ".failure_action", path + ".FailureAction", update.failureAction());
    add(name + ".monitor", path + ".Monitor", update.monitor());
    add(name + ".max_failure_ratio", path + ".MaxFailureRatio", update.maxFailureRatio());
    add(name + ".order", path + ".Order", update.order());
  }

  private static Value mount(Mount mount) {
    return ServiceField.withoutEmptyFields(
        Value.object(
            "Type",
            json(mount.type()),
            "Source",
            mount.source().orElse(""),
            "Target",
            mount.target(),
            "ReadOnly",
            mount.readonly(),
            "BindOptions",
            Value.object(
                "Propagation",
                mount.propagation().map(ServiceFields::json).orElse(Value.nothing())),
            "VolumeOptions",
            Value.object(
                "NoCopy",
                mount.noCopy(),
                "Labels",
                mount.labels(),
                "DriverConfig",
                mount
                    .driverConfig()
                    .map(driver ->
                        Value.object("Name", driver.name().orElse(""), "Options", driver.options()))
                    .orElse(Value.Entries.EMPTY)),
            "TmpfsOptions",
            Value.object(
                "SizeBytes",
                mount.tmpfsSize().map(ByteSize::bytes).orElse(0L),
                "Mode",
                mount.tmpfsMode().orElse(0))));
  }

  private static Value port(Port port) {
    return Value.object(
        "Protocol", json(port.protocol()),
        "TargetPort", port.targetPort(),
        "PublishedPort", port.publishedPort().orElse(0),
        "PublishMode", json(port.mode()));
  }

  /** Returns a capability as docker's command line stores it. */
  private static Value cap(String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    return Value.text(upper.equals("ALL") || upper.startsWith("CAP_") ? upper : "CAP_" + upper);
  }

  private static <T> Optional<List<Value>> each(Optional<List<T>> list, Function<T, Value> json) {
    return list.map(all -> all.stream().map(json).toList());
  }

  private void add(String name, String path, Optional<?> value) {
    add(name, path, Kind.PLAIN, value);
  }

  private void add(String name, String path, Kind kind, Optional<?> value) {
    value.ifPresent(
        given -> fields.add(new ServiceField(name, List.of(path.split("\\.")), kind, json(given))));
  }

  private static Value json(Object given) {
    return switch (given) {
      case Enum<?> word -> Value.text(word.name().toLowerCase(Locale.ROOT).replace('_', '-'));
      case Time time -> Value.number(time.nanos());
      case Decimal number -> new Value.Num(number.value(), Place.NONE);
      default -> Value.of(given);
    };
  }
}
