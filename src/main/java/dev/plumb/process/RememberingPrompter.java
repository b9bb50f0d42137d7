package dev.plumb.process;

import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Masks secrets in the prompts of another prompter, and remembers the answers. Thread-safe. */
final class RememberingPrompter implements Prompter {

  private final Prompter prompter;
  private final Redaction redaction;
  private final List<Answer> answers = new ArrayList<>();

  RememberingPrompter(Prompter prompter, Redaction redaction) {
    this.prompter = prompter;
    this.redaction = redaction;
  }

  @Override
  public Optional<String> prompt(String text, boolean hidden) {
    String shown = redaction.apply(text);
    Optional<String> typed = prompter.prompt(shown, hidden);
    synchronized (answers) {
      typed.ifPresent(answer -> answers.add(new Answer(shown, Secret.of(answer))));
    }
    return typed;
  }

  @Override
  public List<Answer> answers() {
    synchronized (answers) {
      return List.copyOf(answers);
    }
  }

  @Override
  public boolean isInteractive() {
    return prompter.isInteractive();
  }
}
