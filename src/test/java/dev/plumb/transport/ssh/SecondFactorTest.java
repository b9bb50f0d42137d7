package dev.plumb.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.ShellHost;
import dev.plumb.value.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.auth.keyboard.InteractiveChallenge;
import org.apache.sshd.server.auth.keyboard.KeyboardInteractiveAuthenticator;
import org.apache.sshd.server.session.ServerSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecondFactorTest {

  private static final String CODE = "755224";

  @TempDir private Path home;
  private final List<String> questions = new CopyOnWriteArrayList<>();
  private final Deque<String> answers = new ArrayDeque<>();

  private record Asking(List<String> prompts) implements KeyboardInteractiveAuthenticator {
    @Override
    public InteractiveChallenge generateChallenge(
        ServerSession session, String user, String language, String methods) {
      InteractiveChallenge challenge = new InteractiveChallenge();
      prompts.forEach(prompt -> challenge.addPrompt(prompt, false));
      return challenge;
    }

    @Override
    public boolean authenticate(ServerSession session, String user, List<String> responses) {
      return prompts.isEmpty() || responses.getLast().equals(CODE);
    }
  }

  private static LoopbackSshServer server(String methods, boolean acceptsKey, String... prompts)
      throws Exception {
    return new LoopbackSshServer(sshd -> {
      CoreModuleProperties.AUTH_METHODS.set(sshd, methods);
      sshd.setPublickeyAuthenticator((_, _, _) -> acceptsKey);
      sshd.setKeyboardInteractiveAuthenticator(new Asking(List.of(prompts)));
    });
  }

  private Target withKey(LoopbackSshServer server) throws Exception {
    Path key = OpenSshServer.keygen(home, "key", "-t", "ed25519", "-N", "");
    return OpenSshServer.target(
        server.target().login().port().orElseThrow(), Optional.empty(), key);
  }

  private List<Exec> run(Target target) {
    ControlMachine machine =
        new ControlMachine(
            "me",
            home,
            home,
            Map.of(),
            text -> {
              questions.add(text);
              return Optional.ofNullable(answers.poll()).map(Secret::of);
            });
    try (ShellHost host = new SshHosts(machine, new OutputMemory(), _ -> {}).to(target)) {
      return host.send(Request.ask(RunAs.LOGIN, List.of(Command.of("echo", "x")))).answers();
    }
  }

  private void assertLogin(Target target) {
    assertThat(run(target)).containsExactly(Exec.Exited.of(0, "x\n", ""));
  }

  private String refusal(Target target) {
    return catchThrowableOfType(UnreachableException.class, () -> run(target)).reason().detail();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "publickey,keyboard-interactive",
        "keyboard-interactive,publickey",
        "keyboard-interactive"
      })
  void passesTheQuestionOnAndRepeatsItAfterATypo(String methods) throws Exception {
    answers.addAll(List.of("755225", CODE));
    try (LoopbackSshServer server = server(methods, true, "\u001b[2JCode: ")) {
      assertLogin(withKey(server));
    }
    assertThat(questions)
        .hasSize(2)
        .allSatisfy(text ->
            assertThat(text).startsWith("(me@").endsWith("Code: ").doesNotContain("\u001b"));
  }

  @Test
  void logsInIfTheHostAsksNothing() throws Exception {
    try (LoopbackSshServer server = server("publickey,keyboard-interactive", true)) {
      assertLogin(withKey(server));
    }
    assertThat(questions).isEmpty();
  }

  @Test
  void answersWithThePasswordAndAsksForTheRest() throws Exception {
    answers.addAll(List.of(CODE, CODE));
    try (LoopbackSshServer both = server("keyboard-interactive", true, "Password: ", "Code: ");
        LoopbackSshServer apart = server("password,keyboard-interactive", true, "Code: ")) {
      assertLogin(both.target());
      assertLogin(apart.target());
    }
    assertThat(questions).hasSize(2).allMatch(text -> text.endsWith(") Code: "));
  }

  @Test
  void namesTheQuestionInBatchMode() throws Exception {
    Files.writeString(
        Files.createDirectory(home.resolve(".ssh")).resolve("config"), "BatchMode yes\n");
    answers.add(CODE);
    try (LoopbackSshServer server = server("publickey,keyboard-interactive", true, "Code: ")) {
      assertThat(refusal(withKey(server)))
          .contains("The host asked \"Code:\". Run plumb at a terminal");
    }
    assertThat(questions).isEmpty();
  }

  @Test
  void asksNothingForAHostThatOnlyRejectsTheKey() throws Exception {
    try (LoopbackSshServer server = server("publickey keyboard-interactive", false, "Password: ")) {
      assertThat(refusal(withKey(server))).contains("Check ansible_user");
    }
    assertThat(questions).isEmpty();
  }

  @Test
  void asksForTheCodeIfThePasswordWasNotIt() throws Exception {
    answers.add(CODE);
    OpenSshServer.keygen(
        Files.createDirectory(home.resolve(".ssh")), "id_ed25519", "-t", "ed25519", "-N", "");
    try (LoopbackSshServer server = server("publickey,keyboard-interactive", true, "Code: ")) {
      assertLogin(server.target());
    }
    assertThat(questions).hasSize(1);
  }
}
