package dev.plumb.remote.ssh;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Options as on the command line of ssh(1). */
public final class SshArguments {

  /** The keyword for {@code -F}. ssh_config has no such keyword. */
  static final String CONFIG_FILE = "-f";

  private static final String WITHOUT_EFFECT = "kKnqtTvxXyY";

  private static final Map<Character, String> WITH_VALUE =
      Map.of(
          'b', "bindaddress",
          'B', "bindinterface",
          'c', "ciphers",
          'F', CONFIG_FILE,
          'i', "identityfile",
          'I', "pkcs11provider",
          'J', "proxyjump",
          'l', "user",
          'm', "macs",
          'p', "port");

  private static final Map<Character, SshDirective> WITHOUT_VALUE =
      Map.of(
          '4',
          new SshDirective("addressfamily", List.of("inet"), Place.NONE),
          '6',
          new SshDirective("addressfamily", List.of("inet6"), Place.NONE),
          'a',
          new SshDirective("forwardagent", List.of("no"), Place.NONE),
          'C',
          new SshDirective("compression", List.of("yes"), Place.NONE),
          'A',
          new SshDirective("forwardagent", List.of("yes"), Place.NONE));

  private SshArguments() {}

  /**
   * Reads options, for example {@code -o ProxyJump=bastion -p 2222}.
   *
   * @throws BadInputException if plumb does not support one of them
   */
  public static List<SshDirective> parse(String text, Place place) {
    List<SshDirective> options = new ArrayList<>();
    Iterator<String> words = SshDirective.words(text, false, place).iterator();
    while (words.hasNext()) {
      String word = words.next();
      if (!word.matches("-\\w.*")) {
        throw unsupported(word, place);
      }
      for (int i = 1; i < word.length(); i++) {
        char letter = word.charAt(i);
        SshDirective flag = WITHOUT_VALUE.get(letter);
        if (flag != null) {
          options.add(new SshDirective(flag.keyword(), flag.arguments(), place));
        } else if (letter == 'o' || WITH_VALUE.containsKey(letter)) {
          String rest = word.substring(i + 1);
          if (rest.isEmpty() && !words.hasNext()) {
            throw SshDirective.invalid(place, "The option -" + letter + " has no value.");
          }
          String value = rest.isEmpty() ? words.next() : rest;
          options.add(
              letter == 'o'
                  ? SshDirective.parse(value, place)
                  : new SshDirective(WITH_VALUE.getOrDefault(letter, ""), List.of(value), place));
          break;
        } else if (WITHOUT_EFFECT.indexOf(letter) < 0) {
          throw unsupported("-" + letter, place);
        }
      }
    }
    for (SshDirective option : options) {
      SshKeywords.problem(option)
          .filter(Diagnostic::isError)
          .ifPresent(problem -> {
            throw new BadInputException(problem);
          });
    }
    return options;
  }

  private static BadInputException unsupported(String word, Place place) {
    return new BadInputException(
        "Unsupported ssh option",
        place,
        Unsupported.byPlumb(
            "the ssh option \"%s\". It supports -o with the keywords of".formatted(word)
                + " ssh_config that docs/reference/connection-variables.md lists, and -4, -6, -A, -a, -C, -c, -F, -i,"
                + " -J, -l, -m and -p."));
  }
}
