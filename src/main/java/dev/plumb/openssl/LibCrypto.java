package dev.plumb.openssl;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Finds and calls functions of OpenSSL 3. */
@SuppressWarnings("restricted") // the launcher permits native access
final class LibCrypto {

  /** With the version: others have other functions. */
  private static final String LIBRARY = "libcrypto.so.3";

  private static final SymbolLookup SYMBOLS = SymbolLookup.libraryLookup(LIBRARY, Arena.global());

  /** A call of one function. */
  interface Call<T> {
    T invoke() throws Throwable;
  }

  private LibCrypto() {}

  /** Returns a function, which accepts arrays without a copy. */
  static MethodHandle function(String name, ValueLayout result, MemoryLayout... arguments) {
    return Linker.nativeLinker()
        .downcallHandle(
            SYMBOLS.findOrThrow(name),
            FunctionDescriptor.of(result, arguments),
            Linker.Option.critical(true));
  }

  /** Returns a function that frees a context. */
  static MethodHandle destructor(String name) {
    return Linker.nativeLinker()
        .downcallHandle(SYMBOLS.findOrThrow(name), FunctionDescriptor.ofVoid(ValueLayout.ADDRESS));
  }

  /**
   * Returns a new context, which is freed once it is unreachable. OpenSSL then erases its keys.
   * Neither sshj's ciphers nor Java's digests are ever closed.
   */
  static MemorySegment context(MethodHandle constructor, MethodHandle destructor) {
    MemorySegment context = call(() -> (MemorySegment) constructor.invokeExact());
    require(() -> context.equals(MemorySegment.NULL) ? 0 : 1);
    return context.reinterpret(
        Arena.ofAuto(),
        address ->
            call(() -> {
              destructor.invokeExact(address);
              return address;
            }));
  }

  static <T> T call(Call<T> call) {
    try {
      return call.invoke();
    } catch (Throwable e) {
      throw new IllegalStateException("OpenSSL could not be called", e);
    }
  }

  /** Calls a function that returns 1 for success. */
  static void require(Call<Integer> call) {
    if (call(call) != 1) {
      throw new IllegalStateException("OpenSSL reported a failure");
    }
  }
}
