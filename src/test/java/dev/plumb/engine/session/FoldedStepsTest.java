package dev.plumb.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FoldedStepsTest {

  private static final Exec DONE = Exec.Exited.of(0, "", "");
  private static final Step MARKER = Step.run("mark", "a");

  private static Step.Write edit(String path, String before, String after) {
    return Step.Write.edited(
        RemotePath.of(path), Optional.of(Content.utf8(before)), Content.utf8(after));
  }

  private static CallSteps call(Step own, Step... markers) {
    return new CallSteps(List.of(markers), List.of(own));
  }

  private static FoldedSteps fold(CallSteps... calls) {
    return new FoldedSteps(List.of(calls));
  }

  @Test
  void writesTheLastContentInPlaceOfTheFirst() {
    FoldedSteps folded =
        fold(
            call(edit("/a", "0", "1"), MARKER),
            call(edit("/a", "1", "2"), MARKER),
            call(edit("/a", "2", "3")),
            call(edit("/b", "3", "4")));
    Exec marked = Exec.Exited.of(0, "a\n", "");
    Exec failed = Exec.Exited.of(1, "", "no");

    assertThat(folded.steps()).containsExactly(MARKER, edit("/a", "0", "3"), edit("/b", "3", "4"));
    assertThat(folded.unfold(List.of(marked, DONE, failed)))
        .containsExactly(marked, DONE, DONE, DONE, DONE, failed);
    assertThat(folded.unfold(List.of(marked, failed))).containsExactly(marked, failed);
  }

  @Test
  void keepsWritesApartThatDoMoreThanEdit() {
    Step.Write first = edit("/a", "0", "1");
    Step.Write second = edit("/a", "1", "2");
    Stream.of(
            List.of(call(first.withBackup(true)), call(second.withBackup(true))),
            List.of(call(first), call(second.withBackup(true))),
            List.of(call(first), call(second, MARKER)),
            List.of(call(first, MARKER), call(second, Step.run("mark", "b"))),
            List.of(call(first), call(edit("/a", "other", "2"))))
        .forEach(calls ->
            assertThat(new FoldedSteps(calls).steps())
                .isEqualTo(calls.stream().flatMap(call -> call.all().stream()).toList()));
  }
}
