package dev.plumb.engine.drift;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.module.Arg;
import dev.plumb.module.internal.Creation;
import dev.plumb.value.HostName;
import dev.plumb.value.RecordComponents;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What a record shows of the earlier forms of a call that has no {@link CreationNotes note}. */
record CallHistory(DriftTracker.Call call, Declarations declarations, RecordWriter writer) {

  /** Returns whether the call is new, and another one has managed its thing. */
  boolean isSuccessor() {
    Declaration now = declarations.asIn(record(), call.subject());
    return isNew(now) && record().hasOtherOfThing(now);
  }

  /**
   * Returns whether the call is new, and was applied without these arguments. The record has only
   * the digest of that call, so this makes it again.
   */
  boolean hasAdded(List<Creation.Argument> arguments) {
    return isSuccessor() && wasAppliedWithout(arguments);
  }

  /** Returns whether the call replaces one that has created its file, and none of these forms. */
  boolean isEdited(List<Creation.Argument> harmless) {
    Declaration now = declarations.asIn(record(), call.subject());
    return (isNew(now) || record().standing(now) == ApplyHistory.Standing.REPLACED)
        && record().hasOtherOfPart(now, declarations.initialContent())
        && harmless.stream().noneMatch(form -> form.isSet() && wasAppliedWithout(List.of(form)));
  }

  private boolean wasAppliedWithout(List<Creation.Argument> arguments) {
    try {
      Map<HostName, Object> others = new HashMap<>();
      for (Map.Entry<HostName, ?> other : call.others().entrySet()) {
        others.put(other.getKey(), without((Record) other.getValue(), arguments));
      }
      Declarations.Subject now = Declarations.Subject.of(call.call(), others, call.findings());
      return record()
          .contains(declarations.asIn(record(), now.with(without(now.spec(), arguments))));
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IllegalArgumentException
          || e.getCause() instanceof BadInputException) {
        // Without them the task is not valid, so nobody has applied it.
        return false;
      }
      throw new IllegalStateException(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private ApplyHistory record() {
    return writer.stored().record();
  }

  private boolean isNew(Declaration now) {
    ApplyHistory.Standing standing = record().standing(now);
    return standing == ApplyHistory.Standing.NEVER_APPLIED
        || standing == ApplyHistory.Standing.UNFINISHED;
  }

  private static Record without(Record spec, List<Creation.Argument> arguments)
      throws ReflectiveOperationException {
    List<RecordComponent> components = RecordComponents.of(spec.getClass());
    Object[] values = new Object[components.size()];
    for (int i = 0; i < values.length; i++) {
      RecordComponent component = components.get(i);
      component.getAccessor().setAccessible(true);
      values[i] = component.getAccessor().invoke(spec);
      if (values[i] instanceof Record group && !component.isAnnotationPresent(Arg.class)) {
        values[i] = without(group, arguments);
      }
      for (Creation.Argument argument : arguments) {
        if (argument.name().replace("_", "").equals(component.getName().toLowerCase(Locale.ROOT))) {
          values[i] = argument.omitted();
        }
      }
    }
    Constructor<? extends Record> constructor =
        spec.getClass()
            .getDeclaredConstructor(
                components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
    constructor.setAccessible(true);
    return constructor.newInstance(values);
  }
}
