package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.lab.MethodCalls;
import dev.plumb.restore.Thing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the record and the search for leftovers cost a host in sync. */
class RecordCostTest {
  private static final int FILES = 30;

  @TempDir private Path root;
  private LocalCheckout checkout;

  @BeforeEach
  void converge() throws IOException {
    checkout = new LocalCheckout(root);
    checkout.declare(
        "{copy: {dest: '%s/${item}', content: '${item}'}, loop: '${0..<%d}'}"
            .formatted(root, FILES));
    assertThat(checkout.run("apply")).as(checkout::output).isZero();
  }

  @Test
  void sendsAFractionOfTheRecordWithTheFirstProbes() throws IOException {
    assertThat(checkout.run("check", "-vv")).isZero();

    Matcher answer =
        Pattern.compile("read the last-applied state.*\n.*\n.*\\((\\d+) bytes")
            .matcher(checkout.output());
    assertThat(answer.find()).as(checkout::output).isTrue();
    assertThat(Long.parseLong(answer.group(1)))
        .isLessThan(Files.size(LocalCheckout.STATE.resolve("managed")) / 3);
    assertThat(checkout.output()).containsOnlyOnce("] round trip");
  }

  @Test
  void identifiesEachThingOnce() throws Exception {
    assertThat(
            MethodCalls.during(Thing.class.getName() + "::id", () -> checkout.run("check"), root))
        .isEqualTo(FILES);
  }
}
