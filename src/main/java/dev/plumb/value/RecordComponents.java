package dev.plumb.value;

import java.lang.reflect.RecordComponent;
import java.util.List;

/**
 * The components of record classes. {@link Class#getRecordComponents} returns new objects at each
 * call, which parse their annotations and generic types again.
 */
public final class RecordComponents {

  private static final ClassValue<List<RecordComponent>> CACHE =
      new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
          return List.of(type.getRecordComponents());
        }
      };

  private RecordComponents() {}

  public static List<RecordComponent> of(Class<?> record) {
    return CACHE.get(record);
  }
}
