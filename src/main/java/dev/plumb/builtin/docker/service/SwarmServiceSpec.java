package dev.plumb.builtin.docker.service;

import dev.plumb.builtin.docker.DockerClient;
import dev.plumb.builtin.docker.EngineApi;
import dev.plumb.builtin.docker.ImageName;
import dev.plumb.builtin.docker.service.ServiceOptions.Attachment;
import dev.plumb.builtin.docker.service.ServiceOptions.Logging;
import dev.plumb.builtin.docker.service.ServiceOptions.Mount;
import dev.plumb.builtin.docker.service.ServiceOptions.Placement;
import dev.plumb.builtin.docker.service.ServiceOptions.Port;
import dev.plumb.builtin.docker.service.ServiceOptions.Resources;
import dev.plumb.builtin.docker.service.ServiceOptions.Restart;
import dev.plumb.builtin.docker.service.ServiceOptions.TaskHealthcheck;
import dev.plumb.builtin.docker.service.ServiceOptions.Time;
import dev.plumb.builtin.docker.service.ServiceOptions.Update;
import dev.plumb.builtin.docker.service.StoredFile.ConfigUse;
import dev.plumb.builtin.docker.service.StoredFile.SecretUse;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Arg;
import dev.plumb.module.ManagedPart;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.value.Canonical;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The arguments of module {@code docker_swarm_service}. What they do not name stays. */
record SwarmServiceSpec(
    @Arg(doc = "The name of the service.", example = "jupyter") String name,
    @Arg(doc = "present or absent.", example = "present", defaultValue = "present") Presence state,
    @Arg(
            doc =
                "The image. Nodes try to pull a name, but not an id (sha256:...). Required only to"
                    + " create the service.",
            example = "jupyter:1")
        Optional<ImageName> image,
    @Arg(
            doc =
                "The program, instead of the image's entrypoint: a list of words, or a line that is"
                    + " split like a shell command.",
            example = "[jupyter, notebook]")
        Optional<Value> command,
    @Arg(doc = "The arguments, instead of the image's command.", example = "[--port=8888]")
        Optional<List<String>> args,
    @Arg(
            doc =
                "All environment variables: a mapping, or a list of NAME=VALUE. Their values are"
                    + " never shown.",
            example = "{TZ: UTC}")
        Optional<Value> env,
    @Arg(
            doc =
                "All mounts, each with target, source, type (bind, volume or tmpfs; default: bind), readonly and the options of its type.",
            example = "[{source: /srv/data, target: /data, readonly: true}]")
        Optional<List<Mount>> mounts,
    @Arg(
            doc = "All networks, each a name, or a mapping with name, aliases and options.",
            example = "[notebooks]")
        Optional<List<Value>> networks,
    @Arg(
            doc =
                "All published ports, each with target_port, published_port, protocol (tcp, udp or"
                    + " sctp) and mode (ingress or host).",
            example = "[{published_port: 8888, target_port: 8888, mode: host}]")
        Optional<List<Port>> publish,
    @Arg(
            doc = "How the name resolves: vip, which needs IPVS in the kernel, or dnsrr.",
            example = "dnsrr")
        Optional<EndpointMode> endpointMode,
    @Arg(
            doc =
                "replicated, or global for one task on each node. A service with the other mode is"
                    + " removed and created again. Default: replicated for a new service.",
            example = "replicated")
        Optional<Mode> mode,
    @Arg(
            doc = "The number of tasks. -1 is 1 for a new service and not checked otherwise.",
            example = "2",
            defaultValue = "-1")
        int replicas,
    @Arg(doc = "Where tasks may run.", example = "{constraints: ['node.role == worker']}")
        Optional<Placement> placement,
    @Arg(doc = "All labels of the service.", example = "{team: data}")
        Optional<Map<String, String>> labels,
    @Arg(doc = "All labels of its containers.", example = "{team: data}")
        Optional<Map<String, String>> containerLabels,
    @Arg(doc = "What a task may use at most.", example = "{cpus: 0.5, memory: 512M}")
        Optional<Resources> limits,
    @Arg(doc = "What a node must have free for a task.", example = "{memory: 256M}")
        Optional<Resources> reservations,
    @Arg(doc = "When tasks are restarted.", example = "{condition: any, delay: 5s}")
        Optional<Restart> restartConfig,
    @Arg(doc = "How tasks are replaced in an update.", example = "{order: start-first}")
        Optional<Update> updateConfig,
    @Arg(doc = "How tasks are replaced in a rollback.", example = "{parallelism: 2}")
        Optional<Update> rollbackConfig,
    @Arg(doc = "The health check of the containers.", example = "{test: 'pgrep jupyter'}")
        Optional<TaskHealthcheck> healthcheck,
    @Arg(doc = "The log driver and its options.", example = "{driver: journald}")
        Optional<Logging> logging,
    @Arg(doc = "The user that runs the command.", example = "calico") Optional<String> user,
    @Arg(doc = "Additional groups of that user.", example = "[audio]")
        Optional<List<String>> groups,
    @Arg(doc = "The working directory.", example = "/home/calico") Optional<String> workingDir,
    @Arg(doc = "The host name in the containers.", example = "notebook") Optional<String> hostname,
    @Arg(doc = "Name servers.", example = "[192.0.2.53]") Optional<List<String>> dns,
    @Arg(doc = "Domains to search.", example = "[example.org]") Optional<List<String>> dnsSearch,
    @Arg(doc = "Options of the resolver.", example = "['ndots:2']")
        Optional<List<String>> dnsOptions,
    @Arg(doc = "Additional lines of /etc/hosts: addresses by name.", example = "{db: 192.0.2.7}")
        Optional<Map<String, String>> hosts,
    @Arg(doc = "Kernel parameters of the containers.", example = "{net.core.somaxconn: 1024}")
        Optional<Map<String, String>> sysctls,
    @Arg(
            doc =
                "All secrets, each with secret_name and optionally secret_id, filename, uid, gid and mode.",
            example = "[{secret_name: token, mode: '0400'}]")
        Optional<List<SecretUse>> secrets,
    @Arg(
            doc =
                "All configs, each with config_name and optionally config_id, filename, uid, gid and mode.",
            example = "[{config_name: site, filename: /etc/site.conf}]")
        Optional<List<ConfigUse>> configs,
    @Arg(doc = "Whether an init process reaps processes.", example = "true") Optional<Boolean> init,
    @Arg(doc = "Whether the root file system is read-only.", example = "true")
        Optional<Boolean> readOnly,
    @Arg(doc = "Whether the containers have a terminal.", example = "true") Optional<Boolean> tty,
    @Arg(doc = "Kernel capabilities to add.", example = "[NET_ADMIN]")
        Optional<List<String>> capAdd,
    @Arg(doc = "Kernel capabilities to drop.", example = "[ALL]") Optional<List<String>> capDrop,
    @Arg(doc = "The signal that stops a container.", example = "SIGINT")
        Optional<String> stopSignal,
    @Arg(doc = "The time that a container may take to stop.", example = "1m30s")
        Optional<Time> stopGracePeriod,
    @Arg(
            doc = "How long to wait until all tasks run. With 0, the tasks are not checked.",
            example = "5m",
            defaultValue = "2m",
            ansibleDefault = "0")
        Duration waitTimeout,
    @Arg(
            doc =
                "Accepted for Ansible compatibility if false: the name of the image is stored as it is.",
            example = "false")
        Optional<Boolean> resolveImage,
    @Arg(
            doc =
                "Whether the service gets the id that the image has on the manager. No node then asks a registry, and a rebuilt image replaces the tasks. Each node must have the image.")
        boolean localImage,
    @Canonical.Omitted Language language,
    EngineApi api,
    DockerClient client)
    implements DockerClient.Owner, ManagedPart.Source, StatesEffects {

  enum Mode {
    REPLICATED,
    GLOBAL
  }

  enum EndpointMode {
    VIP,
    DNSRR
  }

  SwarmServiceSpec {
    if (!name.matches("[a-zA-Z0-9]([\\w-]{0,61}[a-zA-Z0-9])?")) {
      throw new IllegalArgumentException(
          "must have a \"name\" of up to 63 letters, digits, dashes and underscores, but was given \"%s\""
              .formatted(name));
    }
    if (resolveImage.orElse(false)) {
      throw Unsupported.limit("\"resolve_image: true\"; give the image with its digest instead");
    }
    if (replicas < -1) {
      throw new IllegalArgumentException("must have -1 or more \"replicas\"");
    }
    if (replicas >= 0 && mode.equals(Optional.of(Mode.GLOBAL))) {
      throw new IllegalArgumentException("must not have \"replicas\" with \"mode: global\"");
    }
    if (endpointMode.equals(Optional.of(EndpointMode.DNSRR))
        && publish.orElse(List.of()).stream().anyMatch(port -> port.mode() == Port.Mode.INGRESS)) {
      throw new IllegalArgumentException(
          "must have \"mode: host\" for each port in \"publish\" with \"endpoint_mode: dnsrr\"");
    }
    command.ifPresent(ServiceOptions::words);
    env.ifPresent(ServiceOptions::variables);
    networks.orElse(List.of()).forEach(Attachment::of);
  }

  /** Returns the name of the image whose id the service gets. */
  Optional<String> imageOfManager() {
    return image
        .filter(_ -> localImage && state == Presence.PRESENT)
        .map(name -> name.withTag("latest").value());
  }

  List<Attachment> attachments() {
    return networks.orElse(List.of()).stream().map(Attachment::of).toList();
  }

  /** Returns the secrets and configs that become files of the containers. */
  List<StoredFile> storedFiles() {
    return Stream.<StoredFile>concat(
            secrets.orElse(List.of()).stream(), configs.orElse(List.of()).stream())
        .toList();
  }

  @Override
  public List<ManagedPart> managed() {
    return List.of(ManagedPart.whole("swarm service", name));
  }

  @Override
  public void stateEffects(StatedEffects effects) {
    String service = "swarm service " + name;
    if (state == Presence.ABSENT) {
      effects.add(HostEffect.Kind.REMOVE, service);
    } else if (effects.has(change -> !ServiceFields.keepsTasks(change.property()))) {
      effects.add(HostEffect.Kind.REPLACE, "the containers of " + service);
    }
    effects.addIf(
        state == Presence.PRESENT && replicas == 0 && effects.has("replicas"),
        HostEffect.Kind.STOP,
        service);
  }
}
