package dev.plumb.restore;

import java.util.regex.Pattern;

/**
 * The name of a resource that several arguments identify, such as a firewall's rule. Hosts have
 * stored it as Java prints a list, so only what is shown can differ.
 */
public final class CompoundName {

  private static final Pattern UNSET =
      Pattern.compile("(?<=[\\[ ])(\\w+=)?(Optional\\.empty|false|\\[])(?=[,\\]])");
  private static final Pattern PUNCTUATION = Pattern.compile("(\\b[A-Z]\\w*)?\\[|]|, ");

  private CompoundName() {}

  /** Returns the arguments that are set; any other name stays as it is. */
  public static String shown(Thing thing) {
    String name = thing.name();
    if (!thing.module().isEmpty()
        || !thing.file().isEmpty()
        || !(name.startsWith("[") || name.matches("Optional[.\\[].*"))) {
      return name;
    }
    String set = UNSET.matcher("[" + name + "]").replaceAll("");
    String words =
        PUNCTUATION.matcher(set).replaceAll(" ").replaceAll(" +", " ").replace("= ", "=").strip();
    return words.isEmpty() ? "(default)" : words;
  }
}
