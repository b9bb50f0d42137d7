package dev.plumb.project.catalog;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Finds the fields and methods that a jar uses and this plumb lacks. The JVM would notice one only
 * when a task reaches it, after earlier tasks have changed their hosts.
 */
final class MissingMembers {

  private MissingMembers() {}

  /** Examines the package of a module and those below it, but not the jar's libraries. */
  static SortedSet<String> of(ZipFile jar, Class<?> module) throws IOException {
    SortedSet<String> missing = new TreeSet<>();
    String directory = module.getPackageName().replace('.', '/');
    for (ZipEntry entry : jar.stream().toList()) {
      if (entry.getName().startsWith(directory) && entry.getName().endsWith(".class")) {
        try (InputStream in = jar.getInputStream(entry)) {
          for (PoolEntry each : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
            if (each instanceof MemberRefEntry member
                && member.owner().asInternalName().startsWith("dev/plumb/")
                && !exists(member, module.getClassLoader())) {
              missing.add(member.owner().asSymbol().displayName() + "." + member.name());
            }
          }
        }
      }
    }
    return missing;
  }

  private static boolean exists(MemberRefEntry member, ClassLoader classes) {
    try {
      Class<?> owner =
          Class.forName(member.owner().asInternalName().replace('/', '.'), false, classes);
      if (member instanceof FieldRefEntry) {
        return Stream.concat(Stream.of(owner.getFields()), Stream.of(owner.getDeclaredFields()))
            .anyMatch(field -> member.name().equalsString(field.getName()));
      }
      return Stream.<Executable[]>of(
              owner.getMethods(),
              owner.getDeclaredMethods(),
              owner.getDeclaredConstructors(),
              Object.class.getDeclaredMethods())
          .flatMap(Stream::of)
          .map(MissingMembers::signature)
          .anyMatch((member.name().stringValue() + member.type().stringValue())::equals);
    } catch (ClassNotFoundException _) {
      return false;
    }
  }

  private static String signature(Executable code) {
    Class<?> result = code instanceof Method method ? method.getReturnType() : void.class;
    return (code instanceof Method ? code.getName() : "<init>")
        + MethodType.methodType(result, code.getParameterTypes()).toMethodDescriptorString();
  }
}
