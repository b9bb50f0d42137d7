package dev.plumb.builtin.file;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ArgContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files of the control machine that {@code --exclude-from} and {@code --include-from} name in
 * {@code rsync_opts}.
 *
 * @param texts those that exist, by name
 */
record PatternFiles(Map<String, String> texts) {

  private static final Pattern OPTION =
      Pattern.compile("--(?:ex|in)clude-from[= ](?:'([^']*)'|\"([^\"]*)\"|([^\\s'\"]+))");

  static PatternFiles derive(Map<String, Object> spec, ArgContext context) {
    if (spec.get("mode") == SynchronizeModule.Mode.PULL
        || (spec.get("rsync") instanceof Rsync.Args rsync && rsync.remoteSrc())
        || !(spec.get("rsyncOpts") instanceof List<?> options)) {
      return new PatternFiles(Map.of());
    }
    String words = options.stream().map(Object::toString).collect(Collectors.joining(" "));
    Map<String, String> texts = new HashMap<>();
    for (Matcher option = OPTION.matcher(words); option.find(); ) {
      String name = option.group(option.group(1) != null ? 1 : option.group(2) != null ? 2 : 3);
      try {
        texts.put(name, context.text(name, Place.NONE));
      } catch (BadInputException _) {
        // The module reports it, so that Ansible's can take over.
      }
    }
    return new PatternFiles(texts);
  }
}
