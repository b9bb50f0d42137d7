package dev.plumb.module.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the web servers of a host answer at one moment.
 *
 * @param deaf the servers that run, and listen on no socket
 * @param open the ports on which a program of the host itself listens
 * @param setups each begins with a server's name, and differs once that has other routes
 */
public record WebAnswers(List<Site> sites, Set<String> deaf, Set<String> open, Set<String> setups) {

  /** Their configuration can close a connection on purpose, or have no site at all. */
  private static final Set<String> FRONT_ENDS =
      Set.of("nginx", "haproxy", "apache2", "httpd", "lighttpd", "caddy");

  private static final String CLOSED = "closed";
  private static final String TIMEOUT = "timeout";
  private static final String UNASKED = "unasked";
  private static final String GONE = "gone";
  private static final String DEAF = "deaf";

  /** What a page shows about the cause of its status. */
  public enum Cause {
    UNKNOWN(""),
    LOOP(", a redirect to the same address"),
    POSSIBLE_LOOP(", a redirect to the same address, which is a loop unless a proxy is in front"),
    NO_PAGE(""),
    NO_ROUTE(""),
    SOURCE(", and shows the source of its PHP"),
    NO_SERVER(", because no server is available");

    private final String words;

    Cause(String words) {
      this.words = words;
    }
  }

  /**
   * A port, or one virtual host on it.
   *
   * @param name empty for the port itself
   * @param page the path that has answered, after the redirects
   * @param answer a status of HTTP, or a word for the lack of one
   */
  public record Site(
      int port, String name, String path, String program, String page, String answer, Cause cause) {

    /**
     * @param reply an answer, and perhaps a colon and its cause
     */
    public static Site of(
        int port, String name, String path, String program, String page, String reply) {
      String[] words = reply.split(":", 2);
      Cause cause =
          Stream.of(Cause.values())
              .filter(each -> each.name().equalsIgnoreCase(words[words.length - 1]))
              .findFirst()
              .orElse(Cause.UNKNOWN);
      return new Site(port, name, path, program, page, words[0], cause);
    }

    /** Returns it without the secrets that its names may have. */
    public Site masked(UnaryOperator<String> mask) {
      return new Site(
          port, mask.apply(name), mask.apply(path), program, mask.apply(page), answer, cause);
    }

    public String title() {
      return (name.isEmpty() ? "" : name + ", ")
          + "port "
          + port
          + (path.equals("/") ? "" : ", " + path);
    }

    /** Another path than the first page may be a long poll. */
    private boolean mayBeWaiting() {
      return answer.equals(TIMEOUT) && !path.equals("/");
    }

    public boolean works() {
      return (answer.matches("[1-4]..") || mayBeWaiting())
          && cause != Cause.LOOP
          && cause != Cause.SOURCE;
    }

    public boolean isBroken() {
      return answer.equals("500")
          || cause == Cause.LOOP
          || cause == Cause.SOURCE
          || mayBeStarting();
    }

    /** Returns whether it is broken in the way of an application that still loads. */
    public boolean mayBeStarting() {
      return (Set.of("502", "504", TIMEOUT, DEAF).contains(answer) && !mayBeWaiting())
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
            default -> " answers GET " + page + " with " + answer + cause.words;
          };
    }
  }

  /** Returns its sites, and those that only an earlier look has found. */
  public List<Site> since(WebAnswers before) {
    List<Site> all = new ArrayList<>(sites);
    for (Site former : before.sites) {
      if (former.path.equals("/") && find(former).isEmpty() && !isTakenOver(former)) {
        String answer =
            deaf.contains(former.program) && !FRONT_ENDS.contains(former.program) ? DEAF : GONE;
        all.add(Site.of(former.port, former.name, "/", former.program, "/", answer));
      }
    }
    return all;
  }

  /** Another program knows the port's sites by other names, or gets no request. */
  private boolean isTakenOver(Site former) {
    List<Site> now =
        sites.stream().filter(each -> each.port == former.port && each.path.equals("/")).toList();
    return now.isEmpty()
        ? open.contains(Integer.toString(former.port)) && !deaf.contains(former.program)
        : now.stream()
            .allMatch(each ->
                !each.program.equals(former.program)
                    && each.answer.matches("[23]..")
                    && each.works());
  }

  /** Returns whether a server has the same routes as before, and lacks what a site served then. */
  public boolean hasLost(Site site, WebAnswers before) {
    return (site.cause == Cause.NO_PAGE || site.cause == Cause.NO_SERVER)
        && before.hasServed(site)
        && !setupOf(site).isEmpty()
        && setupOf(site).equals(before.setupOf(site));
  }

  /** Returns whether a site served its first page before, and its application now has none. */
  public boolean hasLostRoute(Site site, WebAnswers before) {
    // A static site can have its own page for errors.
    boolean isStatic = site.program.equals("nginx") && routesOf(site).isEmpty();
    return site.cause == Cause.NO_ROUTE
        && !isStatic
        && site.path.equals("/")
        && before.hasServed(site);
  }

  /** Returns whether nginx leads a site to the same applications as before. */
  public boolean keepsRoutes(Site site, WebAnswers before) {
    return site.program.equals("nginx") && routesOf(site).equals(before.routesOf(site));
  }

  private List<String> routesOf(Site site) {
    return setupsWith("route=" + site.name + " ");
  }

  private boolean hasServed(Site site) {
    return find(site).filter(each -> each.answer.startsWith("2")).isPresent();
  }

  /** Returns the directories from which nginx serves files. */
  public List<String> roots() {
    return setups.stream()
        .filter(each -> each.startsWith("root=/"))
        .map(each -> each.substring("root=".length()).replaceFirst("(?<=.)/+$", ""))
        .toList();
  }

  private List<String> setupOf(Site site) {
    return setupsWith(site.program + "=");
  }

  private List<String> setupsWith(String prefix) {
    return setups.stream().filter(each -> each.startsWith(prefix)).sorted().toList();
  }

  /** Returns whether a site has left its port for a new one. */
  public boolean hasMovedSince(WebAnswers before) {
    return before.sites.stream()
        .filter(former -> former.path.equals("/") && find(former).isEmpty())
        .anyMatch(former ->
            sites.stream()
                .anyMatch(each -> each.name.equals(former.name) && before.find(each).isEmpty()));
  }

  /** Returns whether a site has begun to answer 503 on purpose. */
  public boolean hasMaintenanceSince(WebAnswers before) {
    return sites.stream()
        .filter(each -> each.answer.equals("503") && each.cause != Cause.NO_SERVER)
        .anyMatch(each -> before.find(each).filter(each::equals).isEmpty());
  }

  /** Returns what a person should know of a later answer, even if it is no outage. */
  public Optional<String> remarkOn(Site now) {
    Optional<Site> former = find(now).filter(Site::works);
    if (former.isEmpty()) {
      return Optional.of(now.describe() + ".")
          .filter(_ ->
              now.path.equals("/")
                  ? now.isBroken() || now.answer.equals(UNASKED)
                  : now.isBroken() && find(now).isEmpty());
    }
    String then = former.get().answer;
    boolean isDoubtful =
        (now.answer.matches("4(?!01)..") && !then.startsWith("4"))
            || (now.cause == Cause.POSSIBLE_LOOP && former.get().cause != now.cause);
    return Optional.of("%s. Before the run, the answer was %s.".formatted(now.describe(), then))
        .filter(
            _ -> isDoubtful || !(now.works() || (now.answer.equals(GONE) && then.startsWith("4"))));
  }

  private Optional<Site> find(Site other) {
    return sites.stream().filter(each -> each.title().equals(other.title())).findFirst();
  }
}
