package dev.plumb.engine.hook;

/**
 * Whose a run is, and with it all that the run leaves on its hosts: entries of the record, pending
 * handlers and saved states.
 *
 * @param project its most lasting identity
 * @param inventory the sources, relative to the project and separated by commas
 * @param playbook those that the command names, likewise
 */
public record RunOwner(String project, String inventory, String playbook) {}
