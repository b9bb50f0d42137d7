package dev.plumb.module.internal;

import dev.plumb.change.Change;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Tells people what a new thing gets: {@code absent -> present, groups [sudo], no password}. */
public final class NewThing {

  private final List<String> details = new ArrayList<>();

  public NewThing with(String name, Optional<?> value) {
    value.ifPresent(given -> details.add(name + " " + given));
    return this;
  }

  public NewThing with(String name, Collection<?> values) {
    return with(!values.isEmpty(), name + " " + List.copyOf(values));
  }

  public NewThing with(boolean applies, String words) {
    if (applies) {
      details.add(words);
    }
    return this;
  }

  public NewThing withPassword(boolean hasOne) {
    return with(true, hasOne ? "with a password" : "no password");
  }

  /** Returns the change that creates it. Its words for scripts stay. */
  public Change describe(Change change) {
    return details.isEmpty()
        ? change
        : change.describedAs(
            change.property(), change.before(), change.after() + ", " + String.join(", ", details));
  }
}
