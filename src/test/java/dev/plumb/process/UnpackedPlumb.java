package dev.plumb.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The real launcher beside a jar that names the classes of this JVM; it has no start-up cache. */
public record UnpackedPlumb(Path home) {

  public static UnpackedPlumb in(Path home) throws IOException {
    Files.copy(Path.of("plumb"), home.resolve("plumb"), StandardCopyOption.COPY_ATTRIBUTES);
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(
            Attributes.Name.CLASS_PATH,
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" ")));
    Path jar = home.resolve("plumb-0.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    // A release with its own runtime does not train.
    Files.createSymbolicLink(home.resolve("runtime"), Path.of(System.getProperty("java.home")));
    Files.writeString(home.resolve("plumb.aot.for"), "runtime " + Files.size(jar) + "\n");
    return new UnpackedPlumb(home);
  }

  /** Returns a shell that runs a script, in which {@code "$@"} is plumb with these arguments. */
  public ProcessBuilder inShell(String script, Path directory, List<String> args) {
    List<String> words = new ArrayList<>(List.of("sh", "-c", script, "sh", home + "/plumb"));
    words.addAll(args);
    return new ProcessBuilder(words)
        .directory(directory.toFile())
        .redirectInput(new File("/dev/null"))
        .redirectErrorStream(true);
  }
}
