package dev.plumb.project.playbook;

import dev.plumb.project.playbook.Keyword.Context;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The keywords of the playbook language, by context. Names and meanings are Ansible's; unsupported
 * keywords are listed for better errors.
 */
public final class PlaybookKeywords {

  /** The keywords of all contexts. */
  public static final Set<String> NAMES =
      KeywordList.ALL.stream().map(Keyword::name).collect(Collectors.toUnmodifiableSet());

  public static final Set<String> PLAY = of(Context.PLAY);

  public static final Set<String> IMPORT_PLAYBOOK = of(Context.PLAYBOOK_IMPORT);

  public static final Set<String> TASK = of(Context.TASK);

  public static final Set<String> HANDLER = of(Context.HANDLER);

  public static final Set<String> BLOCK = of(Context.BLOCK);

  /** Keywords beside an import; they apply to every imported task. */
  public static final Set<String> IMPORT = of(Context.IMPORT);

  public static final Set<String> LOOP_CONTROL = of(Context.LOOP_CONTROL);

  /** The keys that make an entry of a list of tasks a block. */
  public static final Set<String> BLOCK_PARTS = Set.of("block", "rescue", "always");

  public static final Set<String> ROLE = of(Context.ROLE);

  private static final Map<String, Remedy> UNSUPPORTED = unsupported();

  private PlaybookKeywords() {}

  /** Returns every keyword with its documentation. */
  public static List<Keyword> all() {
    return KeywordList.ALL;
  }

  private static Set<String> of(Context context) {
    Set<String> names = new TreeSet<>();
    for (Keyword keyword : KeywordList.ALL) {
      if (keyword.contexts().contains(context)) {
        names.add(keyword.name());
      }
    }
    return Collections.unmodifiableSet(names);
  }

  /** Returns the remedy for an unsupported keyword of Ansible; empty for other keywords. */
  public static Optional<Remedy> unsupported(String keyword) {
    return keyword.startsWith("with_")
        ? Optional.of(new Remedy.Decide("Use \"loop\" with a list."))
        : Optional.ofNullable(UNSUPPORTED.get(keyword));
  }

  private static Map<String, Remedy> unsupported() {
    Map<String, Remedy> words = new LinkedHashMap<>();
    Remedy gathered = new Remedy.Remove("Facts are gathered only when used.");
    List.of("gather_subset", "gather_timeout").forEach(each -> words.put(each, gathered));
    words.put("connection", new Remedy.SetVariable("ansible_connection"));
    words.put("remote_user", new Remedy.SetVariable("ansible_user"));

    words.put("when", new Remedy.Decide("Set it on the tasks, roles or imports."));
    words.put("debugger", new Remedy.Remove("plumb has no interactive debugger."));
    List.of("allow_duplicates", "public", "first_available_file")
        .forEach(each -> words.put(each, new Remedy.Decide("")));
    return words;
  }
}
