package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Blocks with a loop, and the item that the variables of a looped block or include have. */
@Tag("slow")
class LoopedBlocksTest extends TeamFixture {

  LoopedBlocksTest(@TempDir Path top) {
    super(top);
    sh("touch ~log");
    write("roles/app/tasks/main.yml", "[{SAY(${app}/${item}), loop: [log, tmp]}]");
    write("inner.yml", "[{SAY(${app}/${item}), loop: [log, tmp]}]");
  }

  private void write(String file, String text) {
    at.write(file, onHost(text.replaceAll("SAY\\((.*?)\\)", "shell: \"echo $1 >>~log\"")));
  }

  private void site(String tasks) {
    write(
        "site.yml",
        "- {hosts: all, vars: {%s}, tasks: [%s]}\n"
            .formatted(tasks.contains("base") ? "base: '/${item}'" : "", tasks));
  }

  private String said() throws IOException {
    return String.join(" ", Files.readAllLines(top.resolve("h/log")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {loop: [p, q], block: [{SAY(1${item})}, {SAY(2${item})}]}                       | 1p 2p 1q 2q
          {loop: [], block: [{SAY(${item})}]}                                             | ``
          {loop: [p, q], when: item != 'p', block: [{SAY(${item})}]}                      | q
          {loop: '${none}', when: 'none??', block: [{SAY(${item})}]}                      | ``
          {with_dict: {p: 1}, loop_control: {loop_var: e, index_var: i}, block: [{SAY(${e.key}${i})}]} | p0
          {loop: [p, q], block: [{command: 'test ${item} = q'}], rescue: [{SAY(r${item})}], always: [{SAY(a${item})}]} | rp ap aq
          {loop: [p, q], block: [{command: 'echo ${item}', register: out}, {SAY(${out.stdout})}]} | p q
          {loop: [p, q], when: '!done??', block: [{set_fact: {done: 1}}, {SAY(${item})}]} | p q
          {loop: [p], loop_control: {loop_var: o}, block: [{loop: [1, 2], block: [{SAY(${o}${item})}]}]} | p1 p2
          {loop: [p], environment: {X: '${item}'}, block: [{SAY($X)}]}                    | p
          """)
  void runsTheWholeBlockForEachItem(String block, String expected) throws IOException {
    site(block);

    plumb(0, "apply site.yml");

    assertThat(said()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "--tags whole, 1 2",
    "--tags second, 2",
    "--skip-tags second, 1",
    "--skip-tags whole, ''"
  })
  void selectsItsTasksByTheirTags(String options, String expected) throws IOException {
    site("{loop: [p], tags: whole, block: [{SAY(1)}, {SAY(2), tags: second}]}");

    assertThat(plumb(0, "apply site.yml " + options)).doesNotContain("Unknown tag");

    assertThat(said()).isEqualTo(expected);
  }

  @Test
  void reportsAMistakeOnceAndBeforeTheRun() throws IOException {
    site("{SAY(first)}, {loop: [p, q], block: [{cpoy: {}}]}");

    assertThat(plumb(5, "apply site.yml")).containsOnlyOnce("There is no module \"cpoy\"");

    assertThat(said()).isEmpty();
  }

  @Test
  void plansUndoesAndPrunesTheFilesOfItsItems() {
    String block = "{loop: %s, block: [{copy: {dest: '~${item}', content: \"${text!'old'}\"}}]}";
    site(block.formatted("[p, q]"));
    commit();
    plumb(2, "plan site.yml -o ~plan");
    plumb(0, "apply --plan ~plan");
    plumb(0, "check site.yml");

    plumb(0, "apply site.yml -e text=new");
    plumb(0, "undo last");
    assertThat(top.resolve("h/q")).hasContent("old");

    site(block.formatted("[p]") + ", {copy: {dest: ~p2, content: x}}, {fail: {}}");
    plumb(3, "apply site.yml --safe -e text=new");
    assertThat(top.resolve("h/p")).hasContent("old");

    site(block.formatted("[p]"));
    commit();
    prune();
    assertThat(files()).contains("p").doesNotContain("q", "p2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {include_role: {name: app}, vars: {app: '${item}'}, loop: [shop]}               | shop/log shop/tmp
          {include_tasks: inner.yml, vars: {app: '${item.name}'}, loop: [{name: shop}]}   | shop/log shop/tmp
          {include_tasks: inner.yml, vars: {app: '${base}'}, loop: [shop]}                | /shop/log /shop/tmp
          {include_tasks: inner.yml, vars: {app: '${all.app}', all: {app: '${item}'}}, loop: [shop]} | shop/log shop/tmp
          {block: [{import_tasks: inner.yml}], vars: {app: '${item}'}, loop: [shop]}      | shop/log shop/tmp
          {block: [{loop: [1], block: [{SAY(${app}${item})}]}], vars: {app: '${item}'}, loop: [shop]} | shop1
          {block: [{SAY(${app}), vars: {app: 'x${item}'}, loop: [1]}], vars: {app: '${item}'}, loop: [shop]} | x1
          {include_tasks: inner.yml, vars: {app: '${item}'}}                              | log/log tmp/tmp
          {include_role: {name: app}, vars: {app: '${o}${item}'}, loop: [x], loop_control: {loop_var: o}} | xlog/log xtmp/tmp
          {block: [{include_tasks: inner.yml, loop: [shop]}], vars: {app: '${item}'}}     | log/log tmp/tmp
          """)
  void bindsOnlyTheOwnVariablesOfALoopToItsItem(String task, String expected) throws IOException {
    site(task);

    assertThat(plumb(0, "apply site.yml")).doesNotContain("Warning");

    assertThat(said()).isEqualTo(expected);
  }

  @Test
  void keepsAVariableThatFitsOnlyTheInnerItem() throws IOException {
    write("inner.yml", "[{SAY(${app}), loop: [{path: log}]}]");
    site("{include_tasks: inner.yml, vars: {app: '${item.path}'}, loop: [shop]}");

    assertThat(plumb(0, "apply site.yml")).doesNotContain("Warning");

    assertThat(said()).isEqualTo("log");
  }

  @Test
  void buildsATextFromTheItemOfTheInclude() throws IOException {
    site("{include_tasks: inner.yml, vars: {app: 'x${item}'}, loop: [shop]}");

    assertThat(plumb(0, "apply site.yml")).doesNotContain("Warning");

    assertThat(said()).isEqualTo("xshop/log xshop/tmp");
  }

  @ParameterizedTest
  @CsvSource({"delegate_to: '${item}'", "environment: {SITE: '${item}'}"})
  void refusesAKeywordWhoseItemAnInnerLoopWouldHide(String keyword) {
    site("{loop: [one], " + keyword + ", block: [{SAY(${item}), loop: [log]}]}");

    assertThat(plumb(5, "apply site.yml")).contains("loop_control: {loop_var: outer_item}");
  }

  @Test
  void listsAndLintsItsTasks() {
    site(
        "{name: outer, loop: [p], block: [{name: inner, tags: own, copy: {dest: '~${item}', content: x}}]}");

    assertThat(plumb(0, "check site.yml --list-tasks"))
        .contains("inner  [copy]  tags: own")
        .doesNotContain("outer");
    at.plumb("lint", at.path("site.yml"));
    assertThat(at.output()).containsOnlyOnce("Warning").contains("missing-mode");
  }

  @Test
  void keepsTheInnerItemInAnsibleContentAndWarns() throws IOException {
    write("inner.yml", "[{SAY({{ app }}), loop: [log]}]");
    write(
        "site.yml",
        "- {hosts: all, tasks: [{include_tasks: inner.yml, vars: {app: '{{ item }}'}, loop: [shop]}]}");

    assertThat(plumb(0, "apply site.yml --ansible")).containsOnlyOnce("Loop variable hidden");

    assertThat(said()).isEqualTo("log");
  }
}
