package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts of a large inventory that are one machine, and so have one record. */
@Tag("slow")
class SharedRecordTest {
  @TempDir private Path root;
  private LocalCheckout checkout;

  @BeforeEach
  void declareFiles() throws IOException {
    checkout = new LocalCheckout(root);
    Files.writeString(root.resolve("hosts"), "h[1:4000]\n");
    declare("a, b, c");
  }

  private void declare(String items) throws IOException {
    checkout.declare(
        "{copy: {dest: '%s/${inventory_hostname}.${item}', content: x}, loop: [%s]}"
            .formatted(root, items));
  }

  private int run(String command, String... more) {
    return checkout.run(
        command,
        Stream.concat(
                Stream.of("-i", root + "/hosts", "--limit", "~^h[1-8]$", "-f", "1", "-vv"),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private long wholeReadings() {
    return Pattern.compile("read the last-applied state.*\n.*\n.*\\(\\d{4,} bytes")
        .matcher(checkout.output())
        .results()
        .count();
  }

  @Test
  void readsItOnceForAllHosts() throws IOException {
    assertThat(run("apply")).as(checkout::output).isZero();
    declare("a, b, c, d");

    // Each host finds what the one before it has appended.
    assertThat(run("apply")).isZero();
    assertThat(wholeReadings()).isOne();
    assertThat(run("check")).isZero();
    assertThat(wholeReadings()).isOne();
  }

  @Test
  void keepsTheDriftAndLeftoversOfHostsApart() throws IOException {
    assertThat(run("apply")).as(checkout::output).isZero();
    Files.writeString(root.resolve("h7.a"), "edited");
    Files.writeString(root.resolve("h5.c"), "edited");
    declare("a, b");

    assertThat(run("check")).isEqualTo(2);
    assertThat(checkout.output()).containsOnlyOnce("(drift)").doesNotContain("(pending)");
    assertThat(run("prune", "--yes")).as(checkout::output).isZero();
    assertThat(root.toFile().list((_, name) -> name.endsWith(".c"))).containsExactly("h5.c");
    assertThat(root.toFile().list((_, name) -> name.endsWith(".b"))).hasSize(8);
  }

  @Test
  void prunesWhatSeveralHostsHaveDeclaredButNothingThatExistedBefore() throws IOException {
    String own = "copy: {dest: '%s/${inventory_hostname}.z', content: x}".formatted(root);
    String common = "copy: {dest: " + root + "/common, content: %s}";
    Files.writeString(root.resolve("foreign"), "mine");
    checkout.declare(common.formatted("first"), own);
    assertThat(run("apply")).isZero();
    checkout.declare(
        common.formatted("second"),
        "{file: {path: %s/foreign, state: absent}, when: 'inventory_hostname == \"h1\"'}"
            .formatted(root),
        "{copy: {dest: %s/foreign, content: x}, when: 'inventory_hostname == \"h3\"'}"
            .formatted(root));
    assertThat(run("apply")).isZero();
    checkout.declare(own);
    assertThat(run("apply")).isZero();

    assertThat(run("prune", "--yes")).as(checkout::output).isZero();

    assertThat(root.toFile().list()).contains("foreign").doesNotContain("common");
  }

  @Test
  void forgetsForAllHostsThatAnUndoneRunMadeAFile() throws IOException {
    String own = "copy: {dest: '%s/${inventory_hostname}.z', content: x}".formatted(root);
    String onHost =
        "{copy: {dest: " + root + "/common, content: x}, when: 'inventory_hostname == \"%s\"'}";
    checkout.declare(onHost.formatted("h1"), onHost.formatted("h2"));
    assertThat(run("apply", "--keep-undo", "9")).isZero();
    assertThat(
            checkout.plumb("undo", "last", "-i", root + "/hosts", "--limit", "h1", "-c", "local"))
        .as(checkout::output)
        .isZero();
    assertThat(root.resolve("common")).doesNotExist();
    Files.writeString(root.resolve("common"), "mine");
    assertThat(run("apply")).isZero();
    checkout.declare(own);
    assertThat(run("apply")).isZero();

    assertThat(run("prune", "--yes")).as(checkout::output).isZero();

    assertThat(root.resolve("common")).exists();
  }

  @Test
  void compactsWithoutLosingWhatAnotherRunAddedBetweenTwoHosts() throws IOException {
    Path record = LocalCheckout.STATE.resolve("managed");
    assertThat(run("apply")).isZero();
    String before = Files.readString(record);
    LocalCheckout other = new LocalCheckout(root.resolve("other"));
    other.declare("copy: {dest: %s/theirs, content: x}".formatted(root));
    assertThat(other.run("apply")).isZero();
    // Repeated lines make it worth compacting.
    Path later = Files.writeString(root.resolve("later"), Files.readString(record).repeat(3));
    Files.writeString(record, before);
    checkout.declare(
        "{copy: {dest: %s/h1.a, content: x}, when: 'inventory_hostname == \"h1\"'}".formatted(root),
        "{command: cp %s %s, changed_when: false, run_once: true}".formatted(later, record),
        "{copy: {dest: %s/new, content: x}, when: 'inventory_hostname == \"h2\"'}".formatted(root));

    assertThat(run("apply")).isZero();

    assertThat(Files.size(record)).isLessThan(Files.size(later));
    other.declare("copy: {dest: %s/h1.a, content: x}".formatted(root));
    assertThat(other.run("check")).isZero();
    assertThat(other.output()).contains("leftover", "theirs");
  }
}
