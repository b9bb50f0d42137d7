package dev.plumb.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class FileChangingModuleTest {

  /** An inherited default would silently replace that of the module. */
  @Test
  void forwardsEveryMethodOfItsModule() {
    assertThat(FileChangingModule.class.getMethods())
        .filteredOn(method -> method.getDeclaringClass() == TaskModule.class)
        .extracting(Method::getName)
        .isEmpty();
  }
}
