package dev.plumb.builtin.command;

import static java.util.Map.entry;

import dev.plumb.host.text.QuotedWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes commands that only read. What it does not know may change the host. */
final class ReadOnlyCommands {

  /** No argument makes these write a file or start another program. */
  private static final Set<String> PROGRAMS =
      Set.of(
          """
          [ a2query basename cat cmp cut df dirname dpkg-query echo egrep false fgrep findmnt
          getenforce getent getfacl grep groups head id ls lsattr
          lsb_release lsblk lsmod md5sum nproc pidof ps readlink
          realpath sha1sum sha256sum sha512sum stat systemd-detect-virt tail test tr true uname wc
          which whoami
          arch du free getcap getconf lscpu mountpoint pgrep printenv pwd tac uptime\
          """
              .split("\\s"));

  /** These print their version for {@code --version}. A script may ignore its arguments. */
  private static final Set<String> WITH_VERSION =
      Set.of(
          """
          apt apt-get bash chronyd containerd curl dnsmasq docker dockerd dovecot dpkg etcd fail2ban-client
          fail2ban-server find gcc git gpg ip6tables iptables java journalctl keepalived logrotate make mariadb
          mongod mysql mysqld nft node node_exporter npm openvpn perl php pip pip3 podman prometheus psql python
          python3 redis-cli redis-server rpm rsync ruby runc sed sudo systemctl tar ufw vim wget zsh\
          """
              .split("\\s"));

  private static final String OPERANDS = "( [^- ][^ ]*)*";

  /**
   * A command of sed. A slash in brackets is left out: implementations differ on whether it ends
   * the pattern.
   */
  private static final String SUBSTITUTION =
      "s/([^/\\\\\\[ \n]|\\\\[^ \n]|\\[\\^?+[^\\]\\[/\\\\ \n]+])*/([^/\\\\ \n]|\\\\[^ \n])*/[gp]*";

  /** The arguments, each after a space, with which other programs only read. */
  private static final Map<String, String> USES =
      Map.ofEntries(
          entry("apache2", " -[vV]"),
          entry("apt-config", " dump" + OPERANDS),
          entry("apt-mark", " show(auto|hold|manual)" + OPERANDS),
          entry("awk", "( -F ?[^ ])?( (?!-)((?!system)[^>|@ ])*)*"),
          entry("chage", " (-l|--list) \\w[\\w.-]*"),
          entry("command", " -v" + OPERANDS),
          entry("crontab", "( -u \\w[\\w.-]*)? -l( -u \\w[\\w.-]*)?"),
          entry("date", "( -u)?( [+][^ ]*)?"),
          entry(
              "dpkg",
              " (-[lLsS]|--(compare-versions|get-selections|list|print-architecture|print-foreign-architectures|status))"
                  + OPERANDS),
          entry("dpkg-divert", " --(list|listpackage|truename)" + OPERANDS),
          entry("dpkg-statoverride", " --list" + OPERANDS),
          entry("fail2ban-client", " -V"),
          entry("fail2ban-server", " -V"),
          entry(
              "find",
              "( (-([HLP]|a|o|and|or|not|empty|executable|fstype|[gu]id|group|i?l?name|links|ls|m(ax|in)depth"
                  + "|[acm](min|time)|mount|newer|nogroup|nouser|i?path|perm|print[0f]?|prune|quit|i?regex|regextype"
                  + "|size|x?type|user|xdev|exec (basename|dirname|readlink|stat) [{][}] [;+]|[ugoa]+[+=][rwxst]+|\\d+)|[^- ][^ ]*))*"),
          entry("haproxy", " -vv?"),
          entry("hostname", "( (-[dfiIs]|--fqdn))?"),
          entry("httpd", " -[vV]"),
          entry(
              "ip",
              "( -(4|6|br|brief|j|json|o))* (a|addr|address|link|r|route)( (show|list)"
                  + OPERANDS
                  + ")?"),
          entry("java", " -version"),
          entry("locale", "( -a)?"),
          entry("localectl", "( (status|list-[a-z0-9-]+))?"),
          entry("logrotate", " (-d|--debug)( (-s|--state) /[^ ]*)?" + OPERANDS),
          entry("mount", "( -l)?"),
          entry("nft", " list( \\w+)+"),
          entry("nginx", " -[vV]"),
          entry("node", " -v"),
          entry(
              "openssl",
              " (version( -[adv])?|(dhparam|req|rsa|x509)(?=.* -noout)( (-in /[^ ]*|-checkend \\d+|-(noout|text|modulus|subject|issuer|dates|enddate|serial|fingerprint|sha256)))+)"),
          entry("passwd", " (-S|--status)" + OPERANDS),
          entry("php", " -[mv]"),
          entry("postconf", " -[dhn]( \\w+)*"),
          entry("rpm", " -qa?( \\w[\\w.+-]*)*"),
          entry("sed", "( -[nEr]+)*( -e)? " + SUBSTITUTION + "( /[^ ]*)*"),
          entry("set", "( -[eux]*(o (errexit|nounset|pipefail))?)+"),
          entry("sort", "( -[hnruV]+)*"),
          entry("ss", "( -[46aHlnptux]+)*"),
          entry("ssh", " (-V|-Q \\w[\\w-]*)"),
          entry("sshd", " -[tTV]( -f /[^ ]*)?"),
          entry("sudo", " -V"),
          entry("swapon", " (-s|--summary|--show(=[A-Z,]+)?( --(noheadings|bytes|raw))*)"),
          entry("sysctl", "( -n)?( \\w[\\w.]*)+"),
          entry(
              "systemctl",
              "( -q| --quiet)? (cat|get-default|is-[a-z-]+|list-[a-z-]+|show|status)"
                  + "( (-[pq]|--(all|no-legend|no-pager|property=[^ ]*|quiet|state=\\w+|type=\\w+|value)"
                  + "|[^- ][^ ]*))*"),
          entry("systemd-analyze", " (calendar|timespan)" + OPERANDS),
          entry("timedatectl", "( (status|show)( (-p \\w+|--property=\\w+|--value))*)?"),
          entry("ufw", " (status( (numbered|verbose))?|version)"),
          entry("uniq", "( -[cdiu]+)*"),
          entry("update-alternatives", " --(display|get-selections|list|query)" + OPERANDS),
          entry("visudo", " -c( -f|f)?( /[^ ]*)?"));

  /** Programs elsewhere may be anything, whatever their names. */
  private static final Pattern PROGRAM = Pattern.compile("(?:(?:/usr)?/+s?bin/+)?([\\w\\[.+-]+)");

  /**
   * A separator, a harmless redirection, or a word without substitutions. Only an absolute path may
   * have wildcards, because other matches could be options.
   */
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\G[ \\t]*+(?:(?<separator>\\|\\|?|&&|;|\\n)|(?:2>&1|2?> ?/dev/null)(?![^\\s|;&])"
              + "|(?<word>/[\\w./*?-]*+|(?:[\\w@%+=:,./-]|[{][}]|\\\\[;()]|'[^']*+'|\"[^\"$`\\\\]*+\")++"
              + "|[\\[\\]])(?![^\\s|;&]))");

  /** Longer commands are no simple questions, and would exhaust the stack of the patterns. */
  private static final int LONGEST = 500;

  private ReadOnlyCommands() {}

  /** Returns whether a program with these arguments only reads. */
  static boolean includes(List<String> words) {
    Matcher program = PROGRAM.matcher(words.getFirst());
    if (!program.matches()) {
      return false;
    }
    String name = program.group(1);
    StringBuilder args = new StringBuilder();
    // In the patterns, a space always begins an argument.
    words.stream().skip(1).forEach(word -> args.append(' ').append(word.replace(' ', '\t')));
    return PROGRAMS.contains(name)
        || (" --version".contentEquals(args) && WITH_VERSION.contains(name))
        || (USES.containsKey(name)
            && args.length() <= LONGEST
            && Pattern.matches(USES.get(name), args));
  }

  /** Returns whether a line for a POSIX shell consists of commands that only read. */
  static boolean includesLine(String line) {
    return commands(line)
        .filter(all -> all.stream().allMatch(ReadOnlyCommands::includes))
        .isPresent();
  }

  /** Returns the programs of commands that would only read if these honor {@code --version}. */
  static List<String> askedForVersion(List<List<String>> commands) {
    List<List<String>> unknown = commands.stream().filter(words -> !includes(words)).toList();
    return unknown.stream().allMatch(ReadOnlyCommands::asksForVersion)
        ? unknown.stream().map(List::getFirst).toList()
        : List.of();
  }

  private static boolean asksForVersion(List<String> words) {
    return words.size() == 2
        && words.getLast().equals("--version")
        && words.getFirst().matches("/[\\w/.+-]+|\\w[\\w.+-]*");
  }

  /** Returns whether a command follows a file as it grows. */
  static boolean waits(List<String> words) {
    return ("/" + words.getFirst()).endsWith("/tail")
        && words.stream().anyMatch(word -> word.matches("([-+][^-]*[fF]|--f).*"));
  }

  static boolean lineWaits(String line) {
    return commands(line).orElse(List.of()).stream().anyMatch(ReadOnlyCommands::waits);
  }

  /** Returns the words of each command; empty if the line has more than simple commands. */
  static Optional<List<List<String>>> commands(String line) {
    String text = line.strip() + "\n";
    if (text.length() > LONGEST) {
      return Optional.empty();
    }
    Matcher token = TOKEN.matcher(text);
    List<List<String>> commands = new ArrayList<>();
    List<String> words = new ArrayList<>();
    int end = 0;
    while (token.find()) {
      end = token.end();
      if (token.group("word") != null) {
        words.addAll(QuotedWords.split(token.group("word")));
      } else if (token.group("separator") != null && !words.isEmpty()) {
        commands.add(List.copyOf(words));
        words.clear();
      }
    }
    return end == text.length() && words.isEmpty() ? Optional.of(commands) : Optional.empty();
  }
}
