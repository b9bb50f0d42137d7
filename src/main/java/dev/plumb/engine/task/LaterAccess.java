package dev.plumb.engine.task;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the later tasks of a play decide about the readers of a new file.
 *
 * @param namesReader whether one sets its mode, or gives it to another account than root
 * @param setsGroup whether one gives it to a group
 */
record LaterAccess(boolean namesReader, boolean setsGroup) {

  static LaterAccess of(NewFile file, HostCall<?, ?> on) {
    List<LaterAccess> all = new ArrayList<>();
    file.path()
        .ifPresent(path ->
            on.visitLater((_, items) -> {
              for (PreparedTask.Item item : items) {
                if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)
                    && call.delegate().equals(on.call().delegate())) {
                  of(call, path).forEach(all::add);
                }
              }
              return true;
            }));
    return new LaterAccess(
        all.stream().anyMatch(LaterAccess::namesReader),
        all.stream().anyMatch(LaterAccess::setsGroup));
  }

  private static Stream<LaterAccess> of(ModuleCall<?, ?> call, RemotePath path) {
    return call.footprint().paths().stream()
        .filter(use -> use.mayChange(path))
        .flatMap(use -> use.permissions().stream())
        .map(permission ->
            switch (permission) {
              case MODE -> new LaterAccess(true, false);
              case OWNER -> new LaterAccess(names(call, Resource.USER), false);
              case GROUP ->
                  new LaterAccess(names(call, Resource.GROUP), names(call, Resource.GROUP));
              case PART_OF_MODE -> new LaterAccess(false, false);
            });
  }

  private static boolean names(ModuleCall<?, ?> call, String kind) {
    return call.footprint().resources().stream()
        .map(ResourceUse::resource)
        .anyMatch(account -> account.kind().equals(kind) && NewFile.isAccount(account.name()));
  }
}
