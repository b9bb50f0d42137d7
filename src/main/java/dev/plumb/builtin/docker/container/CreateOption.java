package dev.plumb.builtin.docker.container;

import dev.plumb.host.text.JsonView;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The table that connects an argument, its option of {@code docker create} and its place in {@code
 * docker inspect}. The name of a constant is the name of its argument.
 *
 * <p>Docker discards some options on kernels that lack them, and shows others in several forms.
 * These have no place: a label of the container records them.
 */
@SuppressWarnings("ImmutableEnumChecker") // the functions are accessors of a record
enum CreateOption {
  LOG_DRIVER("log-driver", "HostConfig.LogConfig.Type", ContainerOptions::logDriver),
  LOG_OPTIONS("log-opt", "HostConfig.LogConfig.Config", ContainerOptions::logOptions),
  ETC_HOSTS("add-host", "HostConfig.ExtraHosts", ContainerOptions::hostEntries),
  EXPOSED_PORTS("expose", "Config.ExposedPorts", ContainerOptions::exposedPorts),
  PUBLISH_ALL_PORTS("publish-all", "HostConfig.PublishAllPorts", ContainerOptions::publishAllPorts),
  AUTO_REMOVE("rm", "HostConfig.AutoRemove", ContainerOptions::autoRemove),
  INTERACTIVE("interactive", "Config.OpenStdin", ContainerOptions::interactive),
  TTY("tty", "Config.Tty", ContainerOptions::tty),
  STOP_SIGNAL("stop-signal", "Config.StopSignal", ContainerOptions::stopSignal),
  DOMAINNAME("domainname", "Config.Domainname", ContainerOptions::domainname),
  DNS_OPTS("dns-option", "HostConfig.DnsOptions", ContainerOptions::dnsOpts),
  DNS_SEARCH_DOMAINS("dns-search", "HostConfig.DnsSearch", ContainerOptions::dnsSearchDomains),
  GROUPS("group-add", "HostConfig.GroupAdd", ContainerOptions::groups),
  VOLUMES_FROM("volumes-from", "HostConfig.VolumesFrom", ContainerOptions::volumesFrom),
  VOLUME_DRIVER("volume-driver", "HostConfig.VolumeDriver", ContainerOptions::volumeDriver),
  RUNTIME("runtime", "HostConfig.Runtime", ContainerOptions::runtime),
  USERNS_MODE("userns", "HostConfig.UsernsMode", ContainerOptions::usernsMode),
  UTS("uts", "HostConfig.UTSMode", ContainerOptions::uts),
  CGROUP_PARENT("cgroup-parent", "HostConfig.CgroupParent", ContainerOptions::cgroupParent),
  CGROUPNS_MODE("cgroupns", "HostConfig.CgroupnsMode", ContainerOptions::cgroupnsMode),
  CPU_PERIOD("cpu-period", "HostConfig.CpuPeriod", ContainerOptions::cpuPeriod),
  CPU_QUOTA("cpu-quota", "HostConfig.CpuQuota", ContainerOptions::cpuQuota),
  CPU_SHARES("cpu-shares", "HostConfig.CpuShares", ContainerOptions::cpuShares),
  CPUSET_CPUS("cpuset-cpus", "HostConfig.CpusetCpus", ContainerOptions::cpusetCpus),
  CPUSET_MEMS("cpuset-mems", "HostConfig.CpusetMems", ContainerOptions::cpusetMems),
  PIDS_LIMIT("pids-limit", "HostConfig.PidsLimit", ContainerOptions::pidsLimit),
  OOM_SCORE_ADJ("oom-score-adj", "HostConfig.OomScoreAdj", ContainerOptions::oomScoreAdj),
  STORAGE_OPTS("storage-opt", "HostConfig.StorageOpt", ContainerOptions::storageOpts),
  DEVICE_CGROUP_RULES(
      "device-cgroup-rule", "HostConfig.DeviceCgroupRules", ContainerOptions::deviceCgroupRules),
  MEMORY_SWAP("memory-swap", "", ContainerOptions::memorySwap),
  MEMORY_SWAPPINESS("memory-swappiness", "", ContainerOptions::memorySwappiness),
  KERNEL_MEMORY("kernel-memory", "", ContainerOptions::kernelMemory),
  OOM_KILLER("oom-kill-disable", "", ContainerOptions::oomKiller),
  BLKIO_WEIGHT("blkio-weight", "", ContainerOptions::blkioWeight),
  MAC_ADDRESS("mac-address", "", ContainerOptions::macAddress),
  LINKS("link", "", ContainerOptions::links),
  PLATFORM("platform", "", ContainerOptions::platform),
  DEVICE_READ_BPS("device-read-bps", "", ContainerOptions::deviceReadBps),
  DEVICE_READ_IOPS("device-read-iops", "", ContainerOptions::deviceReadIops),
  DEVICE_WRITE_BPS("device-write-bps", "", ContainerOptions::deviceWriteBps),
  DEVICE_WRITE_IOPS("device-write-iops", "", ContainerOptions::deviceWriteIops);

  private static final Set<CreateOption> EMPTY_BY_DEFAULT =
      Set.of(USERNS_MODE, UTS, DOMAINNAME, CPUSET_CPUS, CPUSET_MEMS);

  private final String option;
  private final String place;
  private final Function<ContainerOptions, Object> value;

  CreateOption(String option, String place, Function<ContainerOptions, Object> value) {
    this.option = option;
    this.place = place;
    this.value = value;
  }

  /** Returns the options for {@code docker create}. */
  static List<String> words(ContainerOptions given) {
    List<String> words = new ArrayList<>();
    for (CreateOption each : values()) {
      List<String> items = each.items(given);
      items.forEach(item -> words.add("--" + each.option + "=" + item));
      if (each.place.isEmpty() && !items.isEmpty()) {
        words.add("--label=" + each.label() + "=" + String.join(",", items));
      }
    }
    return words;
  }

  /** Returns the declared fields; see {@link ContainerFields}. */
  static Map<String, String> fields(ContainerOptions given) {
    Map<String, String> fields = new TreeMap<>();
    for (CreateOption each : values()) {
      List<String> items = each.items(given);
      Object declared = each.value.apply(given);
      // An empty string asks for docker's default.
      if (!items.isEmpty()
          || (declared.equals(Optional.of("")) && EMPTY_BY_DEFAULT.contains(each))) {
        each.addFields(
            each.place.isEmpty() ? Value.text(String.join(",", items)) : Value.of(declared),
            fields);
      }
    }
    return fields;
  }

  /** Reads the same fields from what docker shows. */
  static Map<String, String> fields(JsonView shown) {
    Map<String, String> fields = new TreeMap<>();
    for (CreateOption each : values()) {
      Value found = shown.json();
      for (String key :
          each.place.isEmpty()
              ? List.of("Config", "Labels", each.label())
              : List.of(each.place.split("\\."))) {
        found =
            found instanceof Value.Entries object
                ? object.get(key).orElse(Value.nothing())
                : Value.nothing();
      }
      each.addFields(found, fields);
    }
    return fields;
  }

  private List<String> items(ContainerOptions given) {
    Object declared = value.apply(given);
    Stream<?> items =
        switch (declared) {
          case Optional<?> single -> single.stream();
          case Map<?, ?> pairs ->
              pairs.entrySet().stream().map(pair -> pair.getKey() + "=" + pair.getValue()).sorted();
          default -> ((List<?>) declared).stream();
        };
    return items.map(Object::toString).filter(item -> !item.isEmpty()).toList();
  }

  private void addFields(Value found, Map<String, String> fields) {
    switch (found) {
      case Value.Items items ->
          items.list().forEach(item -> fields.put(argument() + " " + item, "set"));
      // Docker shows a set as a mapping to empty objects.
      case Value.Entries pairs ->
          pairs
              .map()
              .forEach((key, item) ->
                  fields.put(argument() + " " + key, item.isScalar() ? item.toString() : "set"));
      default ->
          fields.put(
              argument(),
              found instanceof Value.Null
                      || found.toString().matches(this == PIDS_LIMIT ? "0|-1" : "|0|false")
                  ? "none"
                  : found.toString());
    }
  }

  private String argument() {
    return name().toLowerCase(Locale.ROOT);
  }

  private String label() {
    return "dev.plumb.container." + argument();
  }
}
