package dev.plumb.build;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.plumb.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LambdaClassesTest {

  private interface Named {
    String name();

    default Supplier<String> greeting() {
      return () -> "hello " + name();
    }
  }

  private record Person(String name) implements Named {}

  /** Uses each kind of target, captured value and conversion. */
  public static final class Results implements Callable<List<Object>> {

    private final List<Object> all = new ArrayList<>();

    @Override
    public List<Object> call() {
      all.add(capturing(1L << 40, "text", 0.5, true, 'c').apply(7));
      Stream.of("ann").map(Person::new).map(Named::greeting).map(Supplier::get).forEach(all::add);
      Stream.of("a", "").map(String::isEmpty).map(List::of).forEach(this::add);
      IntStream.of(1, 2).forEach(all::add);
      all.add(LongStream.of(3, 4).reduce(5, (a, b) -> a * b));
      all.add(Stream.of(1, 2).reduce(0, Integer::sum));
      all.add(Stream.of("abc").mapToLong(String::length).sum());
      all.add(List.of(Stream.of("b").toArray(String[]::new)));
      all.add(Optional.of("x").flatMap(x -> Optional.of("y").map(y -> x.repeat(2) + y)));
      return all;
    }

    private long add(Object result) {
      all.add(result);
      return all.size();
    }

    private static Function<Integer, String> capturing(
        long wide, String text, double real, boolean truth, char letter) {
      return number -> List.of(wide, text, real, truth, letter, number).toString();
    }
  }

  /** Returns the name of a lambda's class. */
  public static final class ClassName implements Callable<String> {
    @Override
    public String call() {
      return new Person("").greeting().getClass().getSimpleName();
    }
  }

  @Test
  void keepsTheBehaviourAndTheVisibleCallsOfLambdas(@TempDir Path directory) throws Exception {
    BuildStep step = new BuildStep("LambdaClasses", getClass(), directory);
    step.copyClasses();
    Path orphan = Files.createFile(directory.resolve("Removed$$Lambdas.class"));

    step.run();
    step.run(); // every build repeats the step

    assertThat(step.call(ClassName.class)).isEqualTo("LambdaClassesTest$$Lambdas");
    assertThat(step.call(Results.class)).isEqualTo(new Results().call());
    assertThat(orphan).doesNotExist();
    assertThat(
            new ClassFileImporter()
                .importPath(directory)
                .get(Results.class)
                .getMethodCallsFromSelf())
        .anyMatch(call -> call.getName().equals("repeat"));
  }

  /** The JVM verifies a class only when it is used, and tests do not use all. */
  @Test
  void generatesOnlyValidClassesInTheBuild() throws Exception {
    Path classes = BuildStep.directoryOf(Value.class);
    List<String> generated;
    try (Stream<Path> files = Files.walk(classes)) {
      generated =
          files
              .map(file -> classes.relativize(file).toString())
              .filter(file -> file.endsWith("$$Lambdas.class"))
              .map(file -> file.replace(".class", "").replace('/', '.'))
              .toList();
    }

    assertThat(generated).isNotEmpty();
    for (String name : generated) {
      assertThat(Class.forName(name).getNestHost().getName() + "$$Lambdas").isEqualTo(name);
    }
  }
}
