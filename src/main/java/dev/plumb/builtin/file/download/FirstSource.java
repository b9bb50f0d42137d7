package dev.plumb.builtin.file.download;

import dev.plumb.host.files.Destination;
import dev.plumb.host.net.HttpOptions;
import dev.plumb.module.ArgContext;
import dev.plumb.module.internal.RunContext;
import dev.plumb.value.Bytes;
import dev.plumb.value.Credentials;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The digest of the first URL that a run names for a file. The host notes that one, so that the
 * further sources of a playbook which tries several are no edits.
 *
 * @param own the digest of the task's own URL
 * @param ofFile if {@code dest} is the file
 * @param inDirectory if {@code dest} is its directory
 * @param isForceOff whether the task has written {@code force: false}
 */
record FirstSource(String own, String ofFile, String inDirectory, boolean isForceOff) {

  static FirstSource derive(Map<String, Object> spec, ArgContext context) {
    DownloadUrl url = (DownloadUrl) Objects.requireNonNull(spec.get("url"));
    String source = digest(url, spec);
    if (!(context instanceof RunContext run && spec.get("dest") instanceof Destination dest)) {
      return new FirstSource(source, source, source, false);
    }
    String path = dest.path().value();
    // Without an extension, the server may give each URL another name.
    String name = url.fileName().contains(".") ? url.fileName() : url.digest();
    return new FirstSource(
        source,
        run.firstValue(List.of(path), source),
        run.firstValue(List.of(path, name), source),
        run.written("force")
            .filter(value -> value.toString().matches("(?i)false|no|off"))
            .isPresent());
  }

  /** Headers and {@code decompress} can lead to another file, but a new credential does not. */
  private static String digest(DownloadUrl url, Map<String, Object> spec) {
    SortedMap<String, String> settings = new TreeMap<>();
    ((Map<?, ?>) Objects.requireNonNull(spec.get("headers")))
        .forEach((name, value) ->
            settings.put(name.toString().toLowerCase(Locale.ROOT), value.toString()));
    settings.keySet().removeIf(name -> name.equals("cookie") || Credentials.isName(name));
    if (spec.get("http") instanceof HttpOptions http && !http.decompresses()) {
      settings.put("", "compressed");
    }
    return settings.isEmpty() ? url.digest() : Bytes.utf8(url.digest() + settings).sha256().hex();
  }

  /** Returns whether an edit of the task's URL replaces the file. */
  boolean decides(boolean isDestination) {
    return !isForceOff && own.equals(isDestination ? ofFile : inDirectory);
  }

  /** Returns the variables of download-notes.sh. */
  Map<String, String> environment(RemotePath dest) {
    return Map.of(
        "PLUMB_DESTINATION",
        dest.value(),
        "PLUMB_SOURCE",
        ofFile,
        "PLUMB_KEEPS_FILE",
        isForceOff ? "yes" : "",
        "PLUMB_SOURCE_INSIDE",
        inDirectory);
  }
}
