package dev.plumb.build;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Runs a program of src/build/startup on a copy of a test's own classes. */
record BuildStep(String program, Class<?> test, Path directory) {

  static Path directoryOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  void copyClasses() throws Exception {
    String ofPackage = test.getPackageName().replace('.', '/');
    Path copies = Files.createDirectories(directory.resolve(ofPackage));
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(
            directoryOf(test).resolve(ofPackage), test.getSimpleName() + "*")) {
      for (Path file : files) {
        Files.copy(file, copies.resolve(file.getFileName()));
      }
    }
  }

  void run() throws IOException {
    Process step =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "src/build/startup/" + program + ".java",
                directory.toString(),
                System.getProperty("java.class.path"))
            .redirectErrorStream(true)
            .start();
    assertThat(new String(step.getInputStream().readAllBytes(), UTF_8)).isEmpty();
  }

  /** Calls the copy of a class. */
  Object call(Class<? extends Callable<?>> type) throws Exception {
    try (URLClassLoader copies =
        new URLClassLoader(new URL[] {directory.toUri().toURL()}, test.getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return name.startsWith(test.getName())
                ? findLoadedClass(name) == null ? findClass(name) : findLoadedClass(name)
                : super.loadClass(name, resolve);
          }
        }) {
      Object copy = copies.loadClass(type.getName()).getDeclaredConstructor().newInstance();
      return ((Callable<?>) copy).call();
    }
  }
}
