package dev.plumb.builtin.net;

import dev.plumb.module.internal.Rounds;
import dev.plumb.module.internal.WebAnswers;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Asks the sites of a host, and follows the redirects among them.
 *
 * @param host all that is known without a request
 */
record SiteVisits(List<Visit> sites, WebAnswers host) {

  private static final int MAX_REDIRECTS = 5;
  private static final ShellScript ASK = ShellScript.of(SiteVisits.class, "web-health.sh");

  /** What web-health.sh has printed for a request. */
  record Reply(String answer, String location) {}

  /** Returns the state once some requests are answered. */
  Rounds<WebAnswers> after(Map<Visit, Reply> replies) {
    List<Visit> ends = sites.stream().map(site -> end(site, replies)).toList();
    List<Visit> open = ends.stream().filter(end -> !replies.containsKey(end)).distinct().toList();
    if (!open.isEmpty()) {
      Command ask =
          ASK.command(open.stream().flatMap(Visit::words).toArray(String[]::new))
              .withTimeout(Duration.ofMinutes(5));
      return new Rounds<>(
          host,
          Optional.of(Probe.output(ask).map(text -> after(with(replies, open, text))).unshared()));
    }
    List<WebAnswers.Site> answers = new ArrayList<>();
    for (int i = 0; i < sites.size(); i++) {
      Visit site = sites.get(i);
      Visit end = ends.get(i);
      answers.add(
          WebAnswers.Site.of(
              site.port(),
              site.name(),
              site.path(),
              site.program(),
              // A query can have a token.
              end.path().replaceFirst("\\?.*", ""),
              Objects.requireNonNull(replies.get(end)).answer()));
    }
    return new Rounds<>(
        new WebAnswers(answers, host.deaf(), host.open(), host.setups()), Optional.empty());
  }

  /** A visitor with cookies may leave a circle of redirects. */
  private Visit end(Visit first, Map<Visit, Reply> replies) {
    SequencedSet<Visit> way = new LinkedHashSet<>();
    Optional<Visit> next = Optional.of(first);
    while (next.isPresent() && way.size() <= MAX_REDIRECTS && way.add(next.get())) {
      next =
          Optional.ofNullable(replies.get(way.getLast()))
              .filter(reply -> reply.answer().matches("30[12378]"))
              .flatMap(reply -> way.getLast().redirected(reply.location(), sites));
    }
    return way.getLast();
  }

  private static Map<Visit, Reply> with(
      Map<Visit, Reply> replies, List<Visit> asked, String output) {
    Map<Visit, Reply> more = new HashMap<>(replies);
    output
        .lines()
        .map(line -> (line + " ").split(" ", 3))
        .filter(words -> words.length == 3 && words[0].matches("\\d{1,5}"))
        .forEach(words ->
            more.put(asked.get(Integer.parseInt(words[0])), new Reply(words[1], words[2].strip())));
    if (!more.keySet().containsAll(asked)) {
      throw new IllegalArgumentException("a request has no line");
    }
    return more;
  }
}
