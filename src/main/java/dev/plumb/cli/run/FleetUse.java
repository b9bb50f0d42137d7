package dev.plumb.cli.run;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What an option of a command with {@code --fleet} does there. */
enum FleetUse {
  /** Workers repeat it. */
  REPEATED(
      """
      --ansible --become --become-method --become-user --connection
      --flush-cache --force-handlers --forks --host-keys --keep-undo --lock-timeout --no-lookahead
      --private-key --read-only-task --run-queries --scp-extra-args --settle --sftp-extra-args --skip-tags
      --ssh-common-args --ssh-extra-args --strict-templates --tags --timeout --user --validate --no-validate
      """),

  /** Workers repeat it with the file or directory in their copy of the project. */
  PATH("--ansible-content --extra-vars --roles-path"),

  /** The submitter evaluates it, and units carry the result. */
  EVALUATED(
      """
      --ask-become-pass --ask-pass --ask-vault-password --become-password-file --check
      --connection-password-file --diff --inventory --limit --no-safe --resume --vault-id
      --vault-password-file --verbose
      """),

  /** It concerns only the submitter's output or process. */
  SUBMITTER(
      """
      --color --diff-by-setting --drift-only --fleet --format --ignore --keep-runs --list-hosts
      --list-tags --list-tasks --no-color --profile --report --syntax-check --warm
      """),

  /** It makes the run a relayed one. */
  RELAYED(
      """
      --allow-older --as-ansible --allow-unknown --ansible-plugins --approve --lab --lab-name --live --module-path --output
      --plan --relay --safe --start-at-task --step --undo-on-failure --allow-declared
      --prune --also --forget --reviewed --undeclared
      """);

  private final String options;

  FleetUse(String options) {
    this.options = options;
  }

  static boolean isOption(String word) {
    return word.matches("--[a-z-]+");
  }

  static Optional<FleetUse> of(String option) {
    return Stream.of(values())
        .filter(use -> List.of(use.options.split("\\s+")).contains(option))
        .findFirst();
  }
}
