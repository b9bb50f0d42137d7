package org.example;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.change.Plan;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;

/** Keeps a notice for the users of a host in a file. */
public final class NoticeModule implements TaskModule<NoticeModule.Spec, TextFile> {

  public record Spec(
      @Arg(doc = "The file.", example = "/etc/motd") RemotePath target,
      @Arg(doc = "The notice.", example = "Managed by plumb.") String text) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("notice", Spec.class, "Keeps a notice for the users of a host in a file.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.writes(spec.target());
  }

  @Override
  public Probe<TextFile> probe(Spec spec) {
    return TextFile.probe(spec.target());
  }

  @Override
  public Plan<TextFile> plan(Spec spec, TextFile found) {
    Bytes notice = Bytes.utf8("*** " + spec.text() + " ***\n");
    TextFile desired = new TextFile.Present(notice);
    if (found.equals(desired)) {
      return Plan.inSync();
    }
    Content content = new Content.Inline(notice);
    Change change =
        Change.of(
            "notice",
            found instanceof TextFile.Missing ? "none" : "other",
            spec.text(),
            Step.Write.of(spec.target(), content, Optional.empty()));
    FileText diff =
        new FileText(spec.target(), Optional.of(new Content.Inline(found.content())), content);
    return Plan.of(List.of(change.withFileText(diff)), desired);
  }
}
