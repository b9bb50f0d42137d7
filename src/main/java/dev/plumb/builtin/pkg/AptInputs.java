package dev.plumb.builtin.pkg;

import dev.plumb.module.Footprint;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.value.RemotePath;
import java.util.List;

/** What a task for packages depends on and changes beyond the packages that it names. */
final class AptInputs {

  private AptInputs() {}

  static Footprint addTo(Footprint named, AptSpec spec, AptState found) {
    Footprint all = named;
    if (spec.followsLists()) {
      all =
          all.reads(Resource.all(DpkgSelectionsModule.SELECTION))
              .storedIn(RemotePath.of("/etc/apt/preferences"))
              .storedIn(RemotePath.of("/etc/apt/preferences.d"))
              .storedIn(RemotePath.of("/etc/apt/sources.list"))
              .storedIn(RemotePath.of("/etc/apt/sources.list.d"));
    }
    List<List<String>> verbs = AptUpgrade.verbs(spec);
    if (verbs.stream().anyMatch(AptUpgrade::removes) || spec.state() == AptSpec.State.FIXED) {
      all = all.reads(Resource.all(Resource.PACKAGE));
    }
    return switch (found) {
      case AptState.Packages seen ->
          all.with(seen.removal().others().stream().map(AptInputs::removal));
      case AptState.Pending pending when spec.upgrades() ->
          all.with(pending.packages().stream().map(AptInputs::upgrade));
      case AptState.Pending pending when spec.autoremove() ->
          all.with(pending.packages().stream().map(AptInputs::removal));
      case AptState.FileVersion file -> all.with(upgrade(file.name()));
      default -> all;
    };
  }

  private static ResourceUse removal(String name) {
    return ResourceUse.of(Resource.of(Resource.PACKAGE, name), false);
  }

  /** It contradicts each task that names a version. */
  private static ResourceUse upgrade(String name) {
    return ResourceUse.of(Resource.of(Resource.PACKAGE, name), true).with("version", "another");
  }
}
