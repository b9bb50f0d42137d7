package dev.plumb.builtin.docker.container;

import dev.plumb.module.Arg;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Arguments that are each one option of {@code docker create}; see {@link CreateOption}. */
record ContainerOptions(
    @Arg(doc = "The driver for its log.", example = "json-file") Optional<String> logDriver,
    @Arg(
            doc = "Options of that driver.",
            example = "{max-size: 10m}",
            aliases = {"log_opt"})
        Map<String, String> logOptions,
    @Arg(doc = "Entries for its /etc/hosts: addresses by name.", example = "{db: 192.0.2.10}")
        Map<String, String> etcHosts,
    @Arg(
            doc = "Ports to expose without publishing them.",
            example = "['9000-9001/udp']",
            aliases = {"exposed", "expose"})
        List<String> exposedPorts,
    @Arg(doc = "Whether to publish all exposed ports on free ports of the host.", example = "true")
        Optional<Boolean> publishAllPorts,
    @Arg(doc = "Whether docker removes it when it ends.", example = "true")
        Optional<Boolean> autoRemove,
    @Arg(doc = "Whether its standard input stays open.", example = "true")
        Optional<Boolean> interactive,
    @Arg(doc = "Whether it has a terminal.", example = "true") Optional<Boolean> tty,
    @Arg(doc = "The signal that stops it.", example = "SIGINT") Optional<String> stopSignal,
    @Arg(doc = "Its domain name.", example = "example.com") Optional<String> domainname,
    @Arg(doc = "Options of its resolver.", example = "['ndots:2']") List<String> dnsOpts,
    @Arg(
            doc = "Search domains of its resolver." + ContainerCreations.ORDER_DOC,
            example = "[example.com]")
        List<String> dnsSearchDomains,
    @Arg(doc = "Further groups of its user.", example = "[video]") List<String> groups,
    @Arg(doc = "Containers whose volumes it gets.", example = "[data]") List<String> volumesFrom,
    @Arg(doc = "The driver of new volumes.", example = "local") Optional<String> volumeDriver,
    @Arg(doc = "The runtime.", example = "runc") Optional<String> runtime,
    @Arg(doc = "The namespace of its users.", example = "host") Optional<String> usernsMode,
    @Arg(doc = "The namespace of its host name.", example = "host") Optional<String> uts,
    @Arg(doc = "The parent of its control group.", example = "app.slice")
        Optional<String> cgroupParent,
    @Arg(doc = "The namespace of its control groups: host or private.", example = "host")
        Optional<String> cgroupnsMode,
    @Arg(doc = "The period of the scheduler, in microseconds.", example = "100000")
        Optional<Long> cpuPeriod,
    @Arg(doc = "Its processor time in each period, in microseconds.", example = "50000")
        Optional<Long> cpuQuota,
    @Arg(doc = "Its weight for processor time.", example = "512") Optional<Long> cpuShares,
    @Arg(doc = "The processors that it can use.", example = "'0-1'") Optional<String> cpusetCpus,
    @Arg(doc = "The memory nodes that it can use.", example = "'0'") Optional<String> cpusetMems,
    @Arg(doc = "The maximum number of processes; -1 means no limit.", example = "200")
        Optional<Long> pidsLimit,
    @Arg(doc = "Its preference for the OOM killer, from -1000 to 1000.", example = "500")
        Optional<Long> oomScoreAdj,
    @Arg(doc = "Options of the storage driver.", example = "{size: 20G}")
        Map<String, String> storageOpts,
    @Arg(doc = "Rules for the devices that it can use.", example = "['c 42:* rmw']")
        List<String> deviceCgroupRules,
    @Arg(
            doc = "The maximum of memory and swap together; -1 or unlimited means no limit.",
            example = "1G")
        Optional<String> memorySwap,
    @Arg(doc = "How readily it is swapped, from 0 to 100.", example = "10")
        Optional<Long> memorySwappiness,
    @Arg(doc = "The maximum kernel memory.", example = "64M") Optional<String> kernelMemory,
    @Arg(doc = "Whether the OOM killer is switched off for it.", example = "true")
        Optional<Boolean> oomKiller,
    @Arg(doc = "Its weight for block I/O, from 10 to 1000.", example = "300")
        Optional<Long> blkioWeight,
    @Arg(doc = "Its MAC address.", example = "'02:42:ac:11:00:09'") Optional<String> macAddress,
    @Arg(doc = "Containers to link to, as NAME[:ALIAS].", example = "['db:database']")
        List<String> links,
    @Arg(doc = "The platform of its image.", example = "linux/arm64") Optional<String> platform,
    @Arg(
            doc = "Limits for the bytes per second that it reads, each with path and rate.",
            example = "[{path: /dev/sda, rate: 20M}]")
        List<DeviceRate> deviceReadBps,
    @Arg(
            doc = "Limits for the blocks per second that it reads, each with path and rate.",
            example = "[{path: /dev/sda, rate: 300}]")
        List<DeviceRate> deviceReadIops,
    @Arg(
            doc = "Limits for the bytes per second that it writes, each with path and rate.",
            example = "[{path: /dev/sda, rate: 20M}]")
        List<DeviceRate> deviceWriteBps,
    @Arg(
            doc = "Limits for the blocks per second that it writes, each with path and rate.",
            example = "[{path: /dev/sda, rate: 300}]")
        List<DeviceRate> deviceWriteIops) {

  /** A limit for a block device. */
  record DeviceRate(
      @Arg(doc = "The device.", example = "/dev/sda") String path,
      @Arg(doc = "The limit per second.", example = "20M") String rate) {

    @Override
    public String toString() {
      return path + ":" + rate;
    }
  }

  ContainerOptions {
    memorySwap = memorySwap.map(size -> size.equals("unlimited") ? "-1" : size);
    exposedPorts =
        exposedPorts.stream()
            .flatMap(ports -> PublishedPort.parse(ports).stream())
            .map(PublishedPort::container)
            .toList();
  }

  List<String> hostEntries() {
    return new TreeMap<>(etcHosts)
        .entrySet().stream().map(entry -> entry.getKey() + ":" + entry.getValue()).toList();
  }
}
