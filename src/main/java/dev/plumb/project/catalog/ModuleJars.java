package dev.plumb.project.catalog;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.internal.YieldingNames;
import dev.plumb.value.FileTrust;
import dev.plumb.value.Value;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.zip.ZipFile;

/**
 * Loads modules from jars, each with a class loader that sees plumb's classes and its own. A jar
 * lists its modules in META-INF/services, as {@link ServiceLoader} expects it.
 */
public final class ModuleJars {

  private final Path folder;
  private final String user;
  private final Diagnostics problems = new Diagnostics();
  private final Map<String, String> origins = new LinkedHashMap<>();

  private ModuleJars(Path folder, String user) {
    this.folder = folder;
    this.user = user;
  }

  /**
   * The given modules and those of the jars.
   *
   * @param jars paths as the user wrote them
   * @param folder what relative paths are relative to
   * @param user who runs plumb
   * @throws dev.plumb.diagnostic.BadInputException with a problem for each jar that cannot be used
   */
  public static List<PlumbModule<?, ?>> add(
      List<PlumbModule<?, ?>> modules, List<Value.Text> jars, Path folder, String user) {
    ModuleJars loader = new ModuleJars(folder, user);
    List<PlumbModule<?, ?>> all = new ArrayList<>();
    modules.forEach(module -> loader.add(module, "plumb itself", Place.NONE, all));
    loader.origins.keySet().removeIf(YieldingNames::contains);
    jars.forEach(jar -> loader.load(jar, all));
    loader.problems.throwIfErrors();
    return List.copyOf(all);
  }

  private void load(Value.Text named, List<PlumbModule<?, ?>> all) {
    Path jar = folder.resolve(named.text());
    try {
      if (!Files.isRegularFile(jar)) {
        problems.addError("Module jar not found", named.place(), "There is no file " + jar + ".");
      } else if (isSafe(jar, named.place())) {
        // A class loader passes over a file that is no jar; this reports it.
        try (ZipFile zip = new ZipFile(jar.toFile())) {
          open(jar, zip, named, all);
        }
      }
    } catch (IOException | ServiceConfigurationError | LinkageError | RuntimeException e) {
      problems.addError(
          "Module jar cannot be loaded",
          named.place(),
          "The modules of %s could not be loaded:\n    %s".formatted(jar, e));
    }
  }

  /** A module runs with the rights of the user: nobody else may be able to put one there. */
  private boolean isSafe(Path jar, Place place) throws IOException {
    Optional<String> doubt = FileTrust.doubt(jar, List.of(user));
    doubt.ifPresent(why ->
        problems.addError(
            "Unsafe module jar", place, "plumb runs the code of module jars. " + why));
    return doubt.isEmpty();
  }

  private void open(Path jar, ZipFile zip, Value.Text named, List<PlumbModule<?, ?>> all)
      throws IOException {
    // Stays open for the rest of the run: classes are loaded from it when first used.
    URLClassLoader classes =
        new URLClassLoader(
            named.text(), new URL[] {jar.toUri().toURL()}, PlumbModule.class.getClassLoader());
    int before = all.size();
    Set<String> examined = new HashSet<>();
    for (ServiceLoader.Provider<?> provider :
        ServiceLoader.load(PlumbModule.class, classes).stream().toList()) {
      Set<String> missing =
          examined.add(provider.type().getPackageName())
              ? MissingMembers.of(zip, provider.type())
              : Set.of();
      if (!missing.isEmpty()) {
        problems.addError(
            "Module jar is for another plumb",
            named.place(),
            "%s uses what this version of plumb lacks:\n    %s\nRemove these from its source, and build the jar against this version. A footprint replaces a ModuleTrait; the upgrade steps in CHANGELOG.md have the other replacements."
                .formatted(jar, String.join("\n    ", missing)));
        return;
      }
      PlumbModule<?, ?> module = (PlumbModule<?, ?>) provider.get();
      module.argReader();
      add(module, jar.toString(), named.place(), all);
    }
    if (all.size() == before && !problems.hasErrors()) {
      problems.addError(
          "Module jar without modules",
          named.place(),
          """
          %s lists no modules. List their classes, a line each, in the file
              META-INF/services/%s\
          """
              .formatted(jar, PlumbModule.class.getName()));
    }
  }

  private void add(
      PlumbModule<?, ?> module, String origin, Place place, List<PlumbModule<?, ?>> all) {
    for (String name : module.info().names()) {
      String other = origins.putIfAbsent(name, origin);
      if (other != null) {
        problems.addError(
            "Module name is taken",
            place,
            "The module \"%s\" of %s has the name of a module of %s. Give it another one."
                .formatted(name, origin, other));
        return;
      }
    }
    all.add(module);
  }
}
