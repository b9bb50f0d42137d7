package dev.plumb.openssl;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class OpenSslTest {

  /** Initialized as the classes that link functions, on a system without the library. */
  private static final class WithoutLibrary {
    private static final Object FUNCTION = find();

    private static Object find() {
      throw new IllegalArgumentException("Cannot open library");
    }

    @Override
    public String toString() {
      return FUNCTION.toString();
    }
  }

  @Test
  void freesAContextOnceItIsUnreachable() throws Exception {
    BlockingQueue<MemorySegment> freed = new LinkedBlockingQueue<>();
    MethodHandle record =
        MethodHandles.lookup()
            .bind(freed, "put", MethodType.methodType(void.class, Object.class))
            .asType(MethodType.methodType(void.class, MemorySegment.class));
    MethodHandle create = LibCrypto.function("EVP_MD_CTX_new", ValueLayout.ADDRESS);
    MethodHandle free =
        MethodHandles.foldArguments(record, LibCrypto.destructor("EVP_MD_CTX_free"));

    long address = LibCrypto.context(create, free).address();

    for (int i = 0; i < 600 && freed.isEmpty(); i++) {
      System.gc();
      Thread.sleep(100);
    }
    assertThat(freed).extracting(MemorySegment::address).containsExactly(address);
  }

  @Test
  void isEmptyWithoutTheLibrary() {
    assertThat(OpenSsl.ifAvailable(WithoutLibrary::new)).isEmpty();
    assertThat(OpenSsl.ifAvailable(WithoutLibrary::new)).as("again").isEmpty();
  }
}
