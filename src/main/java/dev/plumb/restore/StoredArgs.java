package dev.plumb.restore;

import dev.plumb.diagnostic.Place;
import dev.plumb.module.ArgContext;
import dev.plumb.module.TaskModule;
import dev.plumb.value.Content;
import dev.plumb.value.FileTree;
import dev.plumb.value.Value;

/** Reads arguments that come from a host: they are no templates, and name no local files. */
public final class StoredArgs implements ArgContext {
  private StoredArgs() {}

  public static <S extends Record> S read(TaskModule<S, ?> module, Value.Entries args) {
    return module.argReader().read(args, Place.NONE, new StoredArgs());
  }

  @Override
  public Value render(Value value) {
    return value;
  }

  @Override
  public Content file(String name, Place place) {
    throw new IllegalArgumentException("must not name a file");
  }

  @Override
  public FileTree folder(String name, String ignoreFile, Place place) {
    throw new IllegalArgumentException("must not name a directory");
  }

  @Override
  public Content template(String name, Place place) {
    return file(name, place);
  }

  @Override
  public boolean holds(Value expression) {
    throw new IllegalArgumentException("must not be an expression");
  }
}
