package dev.plumb.module.internal;

import dev.plumb.module.Footprint;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.value.RemotePath;
import java.util.stream.Stream;

/** Parts of footprints that several modules share. */
public final class HostInputs {

  /** Its restart stops containers. */
  public static final Resource DOCKER = Resource.of(Resource.RUNNING_SERVICE, "docker.service");

  private HostInputs() {}

  /** Returns the resource of an image as a Dockerfile or a task names it. */
  public static Resource image(String name) {
    return Resource.of("image", name.matches(".*[:@][^/]*") ? name : name + ":latest");
  }

  /** Adds those of some URLs, paths and names that are files or directories of the host. */
  public static Footprint withSources(Footprint footprint, Stream<String> sources) {
    Footprint all = footprint;
    for (String source : sources.map(each -> each.replaceFirst("^(git\\+)?file://", "")).toList()) {
      if (source.matches("/\\P{Cntrl}*") && !(source + "/").contains("/../")) {
        all = all.storedIn(RemotePath.of(source));
      }
    }
    return all;
  }

  /** Adds the services that replace the rules of the packet filter when they start or stop. */
  public static Footprint withPacketFilterServices(Footprint footprint) {
    return footprint.with(
        Stream.of("nftables", "netfilter-persistent", "iptables", "ip6tables", "firewalld")
            .map(name -> Resource.of(Resource.RUNNING_SERVICE, name + ".service"))
            .map(ResourceUse::reading));
  }
}
