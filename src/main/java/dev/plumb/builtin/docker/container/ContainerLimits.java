package dev.plumb.builtin.docker.container;

import dev.plumb.builtin.docker.ByteSize;
import dev.plumb.host.text.JsonView;
import dev.plumb.module.Arg;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Arguments for the resources of the host that a container may use. */
record ContainerLimits(
    @Arg(doc = "The maximum memory, in bytes or with a unit. 0 means no limit.", example = "512M")
        Optional<ByteSize> memory,
    @Arg(doc = "The memory that docker tries to reserve.", example = "256M")
        Optional<ByteSize> memoryReservation,
    @Arg(doc = "The size of /dev/shm.", example = "1G") Optional<ByteSize> shmSize,
    @Arg(doc = "The number of processors that it may use.", example = "1.5") Optional<String> cpus,
    @Arg(
            doc = "Devices of the host, as HOST[:CONTAINER[:PERMISSIONS]].",
            example = "['/dev/dri:/dev/dri:rw']")
        List<String> devices,
    @Arg(doc = "Options of the security modules.", example = "['no-new-privileges:true']")
        List<String> securityOpts,
    @Arg(doc = "Limits for the processes, as NAME:SOFT[:HARD].", example = "['nofile:65536:65536']")
        List<String> ulimits,
    @Arg(doc = "Kernel parameters of the container.", example = "{net.core.somaxconn: 1024}")
        Map<String, String> sysctls,
    @Arg(doc = "Temporary file systems, as PATH[:OPTIONS].", example = "['/run:size=64m']")
        List<String> tmpfs,
    @Arg(doc = "Name servers." + ContainerCreations.ORDER_DOC, example = "[192.0.2.53]")
        List<String> dnsServers,
    @Arg(doc = "Whether its root file system is read-only.", example = "true")
        Optional<Boolean> readOnly,
    @Arg(doc = "Whether an init process reaps its processes.", example = "true")
        Optional<Boolean> init,
    @Arg(doc = "The namespace of its processes.", example = "host") Optional<String> pidMode,
    @Arg(doc = "The namespace of its shared memory.", example = "host") Optional<String> ipcMode) {

  ContainerLimits {
    if (cpus.filter(number -> !number.matches("\\d+(\\.\\d+)?")).isPresent()) {
      throw new IllegalArgumentException("must have a number in \"cpus\", such as 1.5");
    }
    if (ulimits.stream().anyMatch(limit -> !limit.matches("\\w+[:=]-?\\d+(:-?\\d+)?"))) {
      throw new IllegalArgumentException(
          "must have limits such as \"nofile:1024:2048\" in \"ulimits\"");
    }
  }

  /** Returns the options for {@code docker create}. */
  List<String> options() {
    List<String> words = new ArrayList<>();
    BiConsumer<String, Object> option = (name, value) -> words.add("--" + name + "=" + value);
    memory.ifPresent(size -> option.accept("memory", size));
    memoryReservation.ifPresent(size -> option.accept("memory-reservation", size));
    shmSize.ifPresent(size -> option.accept("shm-size", size));
    cpus.ifPresent(number -> option.accept("cpus", number));
    devices.forEach(device -> option.accept("device", device));
    securityOpts.forEach(one -> option.accept("security-opt", one));
    ulimits.forEach(limit -> option.accept("ulimit", limit.replaceFirst("[:=]", "=")));
    new TreeMap<>(sysctls).forEach((name, value) -> option.accept("sysctl", name + "=" + value));
    tmpfs.forEach(mount -> option.accept("tmpfs", mount));
    dnsServers.forEach(server -> option.accept("dns", server));
    readOnly.ifPresent(yes -> option.accept("read-only", yes));
    init.ifPresent(yes -> option.accept("init", yes));
    pidMode.ifPresent(mode -> option.accept("pid", mode));
    ipcMode.ifPresent(mode -> option.accept("ipc", mode));
    return words;
  }

  /** Returns the declared fields; see {@link ContainerFields}. */
  Map<String, String> fields() {
    Map<String, String> all = new TreeMap<>();
    memory.ifPresent(size -> all.put("memory", size.toString()));
    memoryReservation.ifPresent(size -> all.put("memory_reservation", size.toString()));
    shmSize.ifPresent(size -> all.put("shm_size", size.toString()));
    cpus.ifPresent(number -> all.put("cpus", cpus(new BigDecimal(number))));
    for (String device : devices) {
      String[] parts = device.split(":");
      all.put(
          "devices " + (parts.length > 1 ? parts[1] : parts[0]),
          parts[0] + " " + (parts.length > 2 ? parts[2] : "rwm"));
    }
    securityOpts.forEach(option -> all.put("security_opts " + option, "set"));
    for (String limit : ulimits) {
      String[] parts = limit.split("[:=]");
      all.put("ulimits " + parts[0], parts[1] + ":" + parts[parts.length - 1]);
    }
    sysctls.forEach((name, value) -> all.put("sysctls " + name, value));
    for (String mount : tmpfs) {
      String[] parts = mount.split(":", 2);
      all.put("tmpfs " + parts[0], parts.length > 1 ? parts[1] : "");
    }
    dnsServers.forEach(server -> all.put("dns_servers " + server, "set"));
    readOnly.ifPresent(yes -> all.put("read_only", yes.toString()));
    init.ifPresent(yes -> all.put("init", yes.toString()));
    pidMode.ifPresent(mode -> all.put("pid_mode", mode));
    ipcMode.ifPresent(mode -> all.put("ipc_mode", mode));
    return all;
  }

  /** Reads the same fields from the HostConfig that docker shows. */
  static Map<String, String> fields(JsonView host) {
    Map<String, String> all = new TreeMap<>();
    all.put("memory", Long.toString(host.number("Memory")));
    all.put("memory_reservation", Long.toString(host.number("MemoryReservation")));
    all.put("shm_size", Long.toString(host.number("ShmSize")));
    all.put("cpus", cpus(BigDecimal.valueOf(host.number("NanoCpus"), 9)));
    for (JsonView device : host.objects("Devices")) {
      all.put(
          "devices " + device.text("PathInContainer"),
          device.text("PathOnHost") + " " + device.text("CgroupPermissions"));
    }
    host.texts("SecurityOpt").forEach(option -> all.put("security_opts " + option, "set"));
    for (JsonView limit : host.objects("Ulimits")) {
      all.put("ulimits " + limit.text("Name"), limit.text("Soft") + ":" + limit.text("Hard"));
    }
    host.map("Sysctls").forEach((name, value) -> all.put("sysctls " + name, value));
    host.map("Tmpfs").forEach((path, options) -> all.put("tmpfs " + path, options));
    host.texts("Dns").forEach(server -> all.put("dns_servers " + server, "set"));
    all.put("read_only", Boolean.toString(host.isTrue("ReadonlyRootfs")));
    all.put("init", Boolean.toString(host.isTrue("Init")));
    all.put("pid_mode", host.text("PidMode"));
    all.put("ipc_mode", host.text("IpcMode"));
    return all;
  }

  private static String cpus(BigDecimal number) {
    return number.stripTrailingZeros().toPlainString();
  }
}
