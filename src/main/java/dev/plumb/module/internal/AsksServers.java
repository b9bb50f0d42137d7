package dev.plumb.module.internal;

import java.util.List;
import java.util.regex.Pattern;

/** A spec whose call may ask a server, on its host or elsewhere. */
public interface AsksServers {

  /** Returns their names or addresses, as far as the arguments show them. */
  List<String> servers();

  /** Returns those of the URLs in a text. */
  static List<String> inUrls(String text) {
    return Pattern.compile("\\w://(?:[^/\\s]*@)?(?:\\[([\\p{XDigit}:.]+)]|(\\w[\\w.-]*))")
        .matcher(text)
        .results()
        .map(url -> url.group(url.group(1) == null ? 2 : 1))
        .toList();
  }
}
