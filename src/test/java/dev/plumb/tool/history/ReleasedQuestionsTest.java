package dev.plumb.tool.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.engine.hook.QuestionMemory.Question;
import dev.plumb.value.HostName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReleasedQuestionsTest {

  @Test
  void readsTheCacheOfAReleaseWhole() throws IOException {
    byte[] file = Files.readAllBytes(Path.of("src/test/resources/released/0.7.0/questions"));

    Map<HostName, List<Question>> hosts = QuestionFile.decode(file);

    assertThat(hosts).containsOnlyKeys(new HostName("localhost"));
    assertThat(hosts.get(new HostName("localhost")))
        .flatMap(question -> question.command().words())
        .contains("/tmp/plumb-released-files/new");
  }
}
