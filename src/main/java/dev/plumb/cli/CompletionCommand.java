package dev.plumb.cli;

import dev.plumb.cli.command.Subcommand;
import dev.plumb.cli.option.Flags;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** {@code plumb completion}: prints a script that completes words with {@link CompleteCommand}. */
final class CompletionCommand implements Subcommand<String> {

  /** Where plumb has no words, the shell completes file names. */
  private static final String BASH =
      """
      _plumb() {
        COMPREPLY=()
        local word
        while IFS= read -r word; do
          printf -v word %q "$word"
          COMPREPLY+=("$word")
        done < <(plumb complete -- "${COMP_WORDS[@]:1:COMP_CWORD-1}" "${COMP_WORDS[COMP_CWORD]//\\\\/}" 2>/dev/null)
      }
      complete -o default -F _plumb plumb
      """;

  private static final String ZSH =
      """
      #compdef plumb
      _plumb() {
        local -a found
        found=("${(@f)$(plumb complete -- "${(@)words[2,CURRENT]}" 2>/dev/null)}")
        found=(${found:#})
        if (( $#found )); then compadd -a found; else _files; fi
      }
      # As a file in fpath, this script is the body of the function.
      if [[ $funcstack[1] == _plumb ]]; then _plumb "$@"; else compdef _plumb plumb; fi
      """;

  private static final String FISH =
      """
      function __plumb_complete
        set -l found (plumb complete -- (commandline -opc)[2..] (commandline -ct) 2>/dev/null)
        if test (count $found) -gt 0
          printf '%s\\n' $found
        else
          __fish_complete_path (commandline -ct)
        end
      end
      complete -c plumb -f -a '(__plumb_complete)'
      """;

  @Override
  public Usage usage() {
    return new Usage(
        "completion",
        "Print the completion script for bash, zsh or fish: source <(plumb completion bash)");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "0..1", "SHELL", "bash (default), zsh or fish.");
  }

  @Override
  public String options(ParseResult given, ProcessEnvironment environment) {
    List<String> shell = Flags.positionals(given);
    return switch (shell.isEmpty() ? "bash" : shell.getFirst()) {
      case "bash" -> BASH;
      case "zsh" -> ZSH;
      case "fish" -> FISH;
      default ->
          throw new ParameterException(
              given.commandSpec().commandLine(), "SHELL must be bash, zsh or fish");
    };
  }

  @Override
  public int run(String script, ProcessEnvironment environment) {
    environment.out().print(script);
    return ExitStatus.DONE.number();
  }
}
