package dev.plumb.host.text;

import java.util.Map;

/**
 * The comments and descriptions that an earlier release wrote into files on hosts. A probe reads
 * them as today's, so that such a file is in sync and nothing restarts for it.
 */
public final class EarlierWording {

  /** Whole lines, and what replaced them. */
  private static final Map<String, String> LINES =
      Map.ofEntries(
          Map.entry("# Kept by plumb.", "# Managed by plumb."),
          Map.entry(
              "Description=Network namespaces and links kept by plumb",
              "Description=Network namespaces and links managed by plumb"),
          Map.entry(
              "# Until hardware that links stand on has its name.",
              "# Wait until hardware links have their names."),
          Map.entry(
              "# Kept by plumb, module iptables_chain.",
              "# Managed by plumb, module iptables_chain."),
          Map.entry(
              "Description=Packet filter rules kept by plumb",
              "Description=Packet filter rules managed by plumb"),
          Map.entry(
              "# Written by plumb: settings of dockerd that stand on its command line.",
              "# Written by plumb: settings of dockerd on its command line."),
          Map.entry(
              "# Written by plumb's module etcd_member; a change by hand is undone by the next apply.",
              "# Written by plumb's module etcd_member; the next apply overwrites manual changes."),
          Map.entry(
              "# Read only as long as there is no data; a change here needs no restart and gets none. \"existing\" lets a member",
              "# Read only while there is no data, so changes need no restart. \"existing\" keeps a member that lost its data from"),
          Map.entry(
              "# that has lost its data not found a second cluster beside the others'.",
              "# bootstrapping a second cluster."),
          Map.entry(
              "# Before plumb has written them there is nothing to run.",
              "# Do not start before plumb has written the settings."),
          Map.entry(
              "# A member waits for its peers for as long as it takes, also when they are down for the night.",
              "# A member waits for its peers without a limit."),
          Map.entry(
              "# \"started\" means: the member has found a quorum.",
              "# The unit is started once the member has a quorum."),
          Map.entry(
              "# A member that was taken out of its cluster ends by itself with success, and shall stay so.",
              "# A member that was removed from its cluster exits successfully and must not be restarted."),
          Map.entry(
              "# Disk writes of a member are what the whole cluster waits for.",
              "# The whole cluster waits for the disk writes of its members."),
          Map.entry(
              "# What a running etcd was started by can be seen in its environment.",
              "# Records in the environment which unit started etcd."));

  private EarlierWording() {}

  /** Returns the text as this release words it. */
  public static String updated(String text) {
    String[] lines = text.split("\n", -1);
    for (int i = 0; i < lines.length; i++) {
      lines[i] = LINES.getOrDefault(lines[i], lines[i]);
    }
    return String.join("\n", lines);
  }
}
