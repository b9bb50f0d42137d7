package dev.plumb.builtin.archive;

import dev.plumb.module.ArgContext;
import dev.plumb.module.internal.RunContext;
import dev.plumb.value.Bytes;
import dev.plumb.value.FileOrUrl;
import dev.plumb.value.FileSource;
import java.util.Map;

/** The first bytes of the archive that a task uploads, after gzip has been undone. */
record ArchiveBeginning(Bytes bytes) {

  static ArchiveBeginning derive(Map<String, Object> spec, ArgContext context) {
    return new ArchiveBeginning(
        context instanceof RunContext run
                && spec.get("src") instanceof FileOrUrl source
                && source.file().orElse(null) instanceof FileSource.Upload upload
            ? run.beginning(upload.content())
            : Bytes.EMPTY);
  }
}
