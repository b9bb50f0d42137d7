package dev.plumb.tool.twin;

import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.value.HostName;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a twin lacks and its host has: a source that is blocked, a service that is down, or the work
 * of a task that cannot run there. Each method returns sentences with a cause and a remedy.
 *
 * @param blocked returns the names that twins have asked for in vain
 * @param blockedBefore those among them that the base has asked for
 */
record Gaps(Traces traces, Supplier<Set<String>> blocked, Set<String> blockedBefore) {
  static final String PREPARE = "If the twin lacks something, provide it in tests/prepare.yml.";

  /** Returns the remedy for a failure. */
  String remedy(Trace failed, String error) {
    return source(failed, error).orElse(PREPARE);
  }

  /** Returns the gap that may have made a task fail on the host. */
  Optional<String> behind(Trace failed, String error, List<String> down) {
    String text = error + "\n" + failed.arguments;
    return source(failed, error)
        .or(() -> behind(failed.host, text, words(failed), down))
        .or(() ->
            // A command declares nothing, so any later task of its role may need its work.
            first(
                obstructed(failed.host)
                    .filter(each -> each.order < failed.order && each.hasUndeclaredReach)
                    .filter(each -> each.role().isPresent() && each.role().equals(failed.role()))));
  }

  /**
   * Returns the gap that an error may follow from.
   *
   * @param words the names of what has failed
   * @param down the services that are down with the base
   */
  Optional<String> behind(HostName host, String error, Set<String> words, List<String> down) {
    return blocked.get().stream()
        .filter(name -> names(error, withoutPort(name)) || isNewlyNeeded(host, name))
        .findFirst()
        .map(Gaps::blockedSource)
        .or(() ->
            down.stream()
                .filter(title -> words.contains(stem(title)) || names(error, title))
                .findFirst()
                .map(title -> downService(title, host)))
        .or(() ->
            first(
                obstructed(host)
                    .filter(each ->
                        !Collections.disjoint(each.provided, words)
                            || each.paths.stream().anyMatch(path -> hasPath(error, path)))));
  }

  /** Returns why a variable of a task may lack its value. */
  Optional<String> behindVariables(Trace failed) {
    Set<String> used =
        failed.variables.stream().map(Trace.Definition::name).collect(Collectors.toSet());
    return first(
        traces.ended().stream()
            .filter(each -> each.obstacle.isPresent())
            .filter(each ->
                each.task
                    .filter(task -> !Collections.disjoint(task.variablesSet(), used))
                    .isPresent()));
  }

  /**
   * Returns why the work of a task that has succeeded may still have had no effect.
   *
   * @param others the handlers of its host, and the tasks that could not do their work there
   */
  static Optional<String> after(Trace done, List<Trace> others, List<ServiceStatus> down) {
    List<Trace> handlers = others.stream().filter(done::notifies).toList();
    Set<String> words =
        Stream.concat(Stream.of(done), handlers.stream())
            .flatMap(each -> words(each).stream())
            .collect(Collectors.toSet());
    return down.stream()
        .filter(service -> service.isCalledLike(words))
        .findFirst()
        .map(service -> downService(service.title(), done.host))
        .or(() -> handlers.stream().flatMap(each -> each.obstacle.stream()).findFirst())
        .or(() ->
            others.stream()
                .filter(each ->
                    each.obstacle.isPresent()
                        && each.order > done.order
                        && needs(each, done, words))
                .flatMap(each -> each.obstacle.stream())
                .findFirst());
  }

  private static boolean needs(Trace later, Trace done, Set<String> words) {
    return (later.task.filter(task -> task.module().matches("service|systemd.*")).isPresent()
            && !Collections.disjoint(later.provided, words))
        || done.paths.stream()
            .flatMap(path -> Stream.of(path, path.substring(0, Math.max(0, path.lastIndexOf('/')))))
            .anyMatch(path -> later.arguments.stream().anyMatch(text -> endsPath(text, path)));
  }

  private static Set<String> words(Trace trace) {
    return Stream.concat(trace.words.stream(), trace.role().stream()).collect(Collectors.toSet());
  }

  private Optional<String> source(Trace failed, String error) {
    return blocked.get().stream()
        .filter(
            name -> names(error, withoutPort(name)) || failed.sources.contains(withoutPort(name)))
        .findFirst()
        .map(Gaps::blockedSource);
  }

  /** A new repository of packages fails only in the task that installs from it. */
  private boolean isNewlyNeeded(HostName host, String name) {
    return !blockedBefore.contains(name)
        && traces.ended().stream()
            .anyMatch(each -> each.host.equals(host) && each.sources.contains(withoutPort(name)));
  }

  private static String withoutPort(String source) {
    return source.replaceFirst(":\\d+$", "");
  }

  private Stream<Trace> obstructed(HostName host) {
    return traces.ended().stream()
        .filter(each -> each.host.equals(host) && each.obstacle.isPresent());
  }

  private static Optional<String> first(Stream<Trace> obstructed) {
    return obstructed
        .findFirst()
        .map(each -> "It may need the work of another task. " + each.obstacle.orElseThrow());
  }

  private static String blockedSource(String name) {
    return "Twins cannot reach %s. Unless it is one of your hosts, add it to tests/sources.txt."
        .formatted(name);
  }

  private static String downService(String title, HostName host) {
    return "%s does not run on %s. %s".formatted(title, host, PREPARE);
  }

  static String stem(String title) {
    return ServiceStatus.stem(ServiceStatus.nameIn(title));
  }

  static boolean names(String text, String name) {
    return Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + "(?![\\w-]|\\.\\w)")
        .matcher(text)
        .find();
  }

  /** Every task mentions a directory such as /tmp. */
  private static boolean hasPath(String text, String path) {
    return path.lastIndexOf('/') > 0 && text.contains(path);
  }

  private static boolean endsPath(String text, String path) {
    return hasPath(text, path)
        && !path.matches("/usr/(local/)?s?bin|/usr/local|/var/lib|/etc/default|/etc/systemd/system")
        && Pattern.compile(Pattern.quote(path) + "/?(?![\\w./-])").matcher(text).find();
  }
}
