package dev.plumb.module.internal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the web servers of a host answer at one moment.
 *
 * @param deaf the servers that run, and listen on no socket
 */
public record WebAnswers(List<Site> sites, Set<String> deaf) {

  /** Their configuration can close a connection on purpose, or have no site at all. */
  private static final Set<String> FRONT_ENDS =
      Set.of("nginx", "haproxy", "apache2", "httpd", "lighttpd", "caddy");

  private static final String CLOSED = "closed";
  private static final String TIMEOUT = "timeout";
  private static final String UNASKED = "unasked";
  private static final String GONE = "gone";
  private static final String DEAF = "deaf";

  /**
   * A port, or one virtual host on it.
   *
   * @param name empty for the port itself
   * @param answer a status of HTTP, or a word for the lack of one
   */
  public record Site(int port, String name, String program, String answer) {
    public String title() {
      return (name.isEmpty() ? "" : name + ", ") + "port " + port;
    }

    public boolean works() {
      return answer.matches("[1-4]..");
    }

    public boolean isBroken() {
      return answer.equals("500") || mayBeStarting();
    }

    /** Returns whether it is broken in the way of an application that still loads. */
    public boolean mayBeStarting() {
      return Set.of("502", "504", TIMEOUT, DEAF).contains(answer)
          || (answer.equals(CLOSED) && !FRONT_ENDS.contains(program));
    }

    /** Returns a sentence without its period. */
    public String describe() {
      return program
          + switch (answer) {
            case CLOSED -> " closes the connection without an answer";
            case TIMEOUT -> " does not answer in time";
            case UNASKED -> " was not asked, because the host has no curl";
            case GONE -> " no longer serves it";
            case DEAF -> " runs, but does not listen";
            default -> " answers GET / with " + answer;
          };
    }
  }

  /** Reads the output of {@code web-health.sh}. */
  public static WebAnswers parse(String output) {
    List<Site> sites = new ArrayList<>();
    Set<String> deaf = new HashSet<>();
    Set<String> listening = new HashSet<>(FRONT_ENDS);
    for (String line : output.lines().filter(each -> each.matches("\\d{1,5}( \\S+){3}")).toList()) {
      String[] words = line.split(" ", 4);
      if (words[0].equals("0")) {
        (words[3].equals(DEAF) ? deaf : listening).add(words[2]);
      } else {
        String name = words[1].equals("-") ? "" : words[1];
        sites.add(new Site(Integer.parseInt(words[0]), name, words[2], words[3]));
      }
    }
    deaf.removeAll(listening);
    sites.sort(Comparator.comparingInt(Site::port).thenComparing(Site::name));
    return new WebAnswers(List.copyOf(sites), Set.copyOf(deaf));
  }

  /** Returns its sites, and those that only an earlier look has found. */
  public List<Site> since(WebAnswers before) {
    List<Site> all = new ArrayList<>(sites);
    for (Site former : before.sites) {
      if (find(former).isEmpty()) {
        String answer = deaf.contains(former.program) ? DEAF : GONE;
        all.add(new Site(former.port, former.name, former.program, answer));
      }
    }
    return all;
  }

  /** Returns what a person should know of a later answer, even if it is no outage. */
  public Optional<String> remarkOn(Site now) {
    Optional<Site> former = find(now).filter(Site::works);
    if (former.isEmpty()) {
      return Optional.of(now.describe() + ".")
          .filter(_ -> now.isBroken() || now.answer.equals(UNASKED));
    }
    String then = former.get().answer;
    return Optional.of("%s. Before the run, the answer was %s.".formatted(now.describe(), then))
        .filter(_ -> !now.works() || (now.answer.startsWith("4") && !then.startsWith("4")));
  }

  private Optional<Site> find(Site other) {
    return sites.stream().filter(each -> each.title().equals(other.title())).findFirst();
  }
}
