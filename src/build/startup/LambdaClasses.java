import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.classfile.attribute.RuntimeVisibleTypeAnnotationsAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A step of the build: {@code java LambdaClasses.java CLASSES CLASSPATH} replaces the lambdas of
 * each top-level class by one ordinary class, a {@link LambdaClass}. The JVM would generate a class
 * for each lambda that the training run has not reached, and C1 allocates each capturing lambda
 * through a native call: see docs/adr/0004. The step is idempotent.
 */
final class LambdaClasses {

  private final Path classes;
  private final ClassFile format;

  private LambdaClasses(Path classes, ClassLoader hierarchy) {
    this.classes = classes;
    this.format =
        ClassFile.of(
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(hierarchy)
                    .orElse(ClassHierarchyResolver.defaultResolver())
                    .cached()));
  }

  public static void main(String[] args) throws IOException {
    Path classes = Path.of(args[0]);
    List<URL> urls = new ArrayList<>();
    for (String part : (classes + ":" + args[1]).split(":")) {
      urls.add(Path.of(part).toAbsolutePath().toUri().toURL());
    }
    try (URLClassLoader hierarchy = new URLClassLoader(urls.toArray(URL[]::new));
        Stream<Path> files = Files.walk(classes)) {
      LambdaClasses step = new LambdaClasses(classes, hierarchy);
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (name.endsWith(".class") && !name.contains("$")) {
          step.rewriteNest(step.format.parse(file));
        } else if (!Files.exists(file.resolveSibling(name.replace(LambdaClass.SUFFIX, "")))) {
          // With a source, Maven removes only the classes that javac made of it.
          Files.deleteIfExists(file);
        }
      }
    }
  }

  private void rewriteNest(ClassModel host) throws IOException {
    LambdaClass lambdas = new LambdaClass(host.thisClass().asSymbol());
    List<ClassDesc> members = new ArrayList<>();
    host.findAttribute(Attributes.nestMembers()).stream()
        .flatMap(attribute -> attribute.nestMembers().stream())
        .map(ClassEntry::asSymbol)
        .forEach(members::add);
    if (members.contains(lambdas.name())) {
      return;
    }
    List<ClassModel> users = new ArrayList<>();
    for (ClassDesc member : members) {
      ClassModel model = format.parse(file(member));
      if (lambdas.addFrom(model)) {
        users.add(model);
      }
    }
    if (!lambdas.addFrom(host) && users.isEmpty()) {
      Files.deleteIfExists(file(lambdas.name()));
      return;
    }
    Files.write(file(lambdas.name()), lambdas.build(format, host.majorVersion()));
    for (ClassModel user : users) {
      write(user, using(lambdas, user));
    }
    // As a member of the nest, the new class can call private methods.
    members.add(lambdas.name());
    write(
        host,
        using(lambdas, host)
            .andThen(ClassTransform.dropping(NestMembersAttribute.class::isInstance))
            .andThen(
                ClassTransform.endHandler(
                    type -> type.with(NestMembersAttribute.ofSymbols(members)))));
  }

  private static ClassTransform using(LambdaClass lambdas, ClassModel user) {
    ClassTransform renaming =
        (type, element) -> {
          if (element instanceof MethodModel method) {
            type.withMethod(
                lambdas.methodName(user.thisClass().asSymbol(), method.methodName().stringValue()),
                method.methodTypeSymbol(),
                method.flags().flagsMask(),
                method::forEach);
          } else {
            type.with(element);
          }
        };
    return renaming.andThen(
        ClassTransform.transformingMethodBodies((code, each) -> replace(lambdas, code, each)));
  }

  private static void replace(LambdaClass lambdas, CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeDynamicInstruction call && Lambda.of(call).isPresent()) {
      lambdas.create(Lambda.of(call).orElseThrow(), code);
    } else if (!(element instanceof RuntimeVisibleTypeAnnotationsAttribute)) {
      // Those of local variables would keep ranges of the old code.
      code.with(element);
    }
  }

  private void write(ClassModel model, ClassTransform transform) throws IOException {
    Files.write(file(model.thisClass().asSymbol()), format.transformClass(model, transform));
  }

  private Path file(ClassDesc type) {
    return classes
        .resolve(type.packageName().replace('.', '/'))
        .resolve(type.displayName() + ".class");
  }
}
