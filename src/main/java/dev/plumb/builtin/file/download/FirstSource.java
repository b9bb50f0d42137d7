package dev.plumb.builtin.file.download;

import dev.plumb.host.files.Destination;
import dev.plumb.module.ArgContext;
import dev.plumb.module.internal.RunContext;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The digest of the first URL that a run names for a file. The host notes that one, so that the
 * further sources of a playbook which tries several are no edits.
 *
 * @param ofFile if {@code dest} is the file
 * @param inDirectory if {@code dest} is its directory
 */
record FirstSource(String ofFile, String inDirectory) {

  static FirstSource derive(Map<String, Object> spec, ArgContext context) {
    DownloadUrl url = (DownloadUrl) Objects.requireNonNull(spec.get("url"));
    if (!(context instanceof RunContext run && spec.get("dest") instanceof Destination dest)) {
      return new FirstSource(url.digest(), url.digest());
    }
    String path = dest.path().value();
    // Without an extension, the server may give each URL another name.
    String name = url.fileName().contains(".") ? url.fileName() : url.digest();
    return new FirstSource(
        run.firstValue(List.of(path), url.digest()),
        run.firstValue(List.of(path, name), url.digest()));
  }

  /** Returns the variables of download-notes.sh. */
  Map<String, String> environment(RemotePath dest) {
    return Map.of(
        "PLUMB_DESTINATION", dest.value(),
        "PLUMB_SOURCE", ofFile,
        "PLUMB_SOURCE_INSIDE", inDirectory);
  }
}
