package dev.plumb.prune;

import java.util.List;
import java.util.function.Supplier;

/**
 * What a search for leftovers needs of the project beyond the playbooks of its run.
 *
 * @param others reads the other playbooks
 * @param arguments those of a command for the same playbooks and hosts, quoted for a shell
 */
public record ProjectScope(Supplier<List<OtherPlaybook>> others, Supplier<String> arguments) {}
