package dev.plumb.engine.leftover;

import java.util.EnumSet;

/** The reasons for which a prune keeps a thing. The manual's table is generated from them. */
public enum KeepRule {
  ONLY_BY_NAME(
      Strength.DOUBT,
      true,
      "it goes only by name",
      "It is an account, a group, a group membership, a package, or an undeclared file of sshd.",
      "Name it with `--also`. Only a membership or a file can be restored afterwards."),
  TASK_NOT_RUN(
      Strength.DOUBT,
      true,
      "the task \"%s\" may declare it, but %s",
      "Its task is skipped, for example because `when` is false, or depends on results.",
      "Delete the task or the item, or name the thing with `--also`."),
  PLAY_LEFT(
      Strength.DOUBT,
      true,
      "the task \"%s\" may declare it, but %s",
      "The host has left the group of a play.",
      "Apply the playbook, then prune. If no play has the host any more, select it with `--limit`, and use `--also`."),
  IN_WRITTEN_TREE(
      Strength.DOUBT,
      true,
      "the task \"%s\" writes all of %s without naming its files",
      "It is in an exclusive place of which a task, such as `git`, writes all.",
      "Add it to `except`, or name it with `--also`."),
  HOST_NOT_APPLIED(
      Strength.DOUBT,
      true,
      "the host has pending changes, which you should apply first",
      "The host has pending changes, and no apply has run without the thing yet.",
      "Apply the playbook, then prune."),
  NOT_REPLACED(
      Strength.DOUBT,
      false,
      "its task has pending changes, and no apply has replaced it yet",
      "Its task makes another thing in each run, such as a directory with the time in its name.",
      "Nothing: the latest one stays until the next apply."),
  NEWER_COMMIT(
      Strength.DOUBT,
      true,
      "a newer commit has applied it, which you should pull",
      "Git shows it as newer than your checkout.",
      "Pull."),
  UNKNOWN_AGE(
      Strength.DOUBT,
      true,
      "its age is unknown, because %s",
      "Git [cannot tell](#git) whether it is newer.",
      "Fetch, or name it with `--also`."),
  OTHER_HOLDER(
      Strength.DOUBT,
      false,
      "it is held by %s",
      "Another playbook declared it when that was last applied. For a thing that grants access, also another inventory.",
      "Apply that one."),
  FORMER_HOLDER(
      Strength.DOUBT,
      true,
      "it is held by %s",
      "Its playbook, host, inventory or project has another name.",
      "[Adopt it](#renames)."),
  OLDER_PLUMB(
      Strength.DOUBT,
      true,
      "an older plumb has applied something since",
      "A plumb that keeps no list of its things has applied something since.",
      "Name it with `--also`."),
  DECLARED_ELSEWHERE(
      Strength.FIRM,
      false,
      "%s declares it; apply that playbook",
      "Another playbook declares it.",
      "Apply that playbook."),
  UNCHECKED_PLAYBOOK(
      Strength.DOUBT,
      true,
      "%s may declare it, but cannot be checked (%s)",
      "Another playbook has an error.",
      "Correct it, or name the thing with `--also`."),
  NEEDED(
      Strength.FIRM,
      false,
      "%s needs it",
      "A task differed when this prune removed it, so it was restored.",
      "Declare it again, or use `--forget`."),
  NEEDED_BEFORE(
      Strength.DOUBT,
      false,
      "the task \"%s\" needs it",
      "That has happened in an earlier prune.",
      "Declare it again, use `--forget`, or try again with `--also`."),
  USED_BY_TASK(
      Strength.DOUBT,
      false,
      "the task \"%s\" may rely on it",
      "A task uses it, as a link uses its target and an instance its template.",
      "Declare it again, or use `--forget`."),
  SHARED_LINES(
      Strength.DOUBT,
      false,
      "a task declares some of its lines",
      "A task of another module declares some of its lines.",
      "Use `--forget`."),
  NAMED_IN_FILE(
      Strength.DOUBT,
      true,
      "%s names it",
      "A declared file, a local unit or a crontab names its path.",
      "Declare it again, edit that file, or name the thing with `--also`."),
  TOGETHER(
      Strength.FIRM,
      false,
      "it goes only together with %s",
      "A leftover that stays needs it: a unit its file and its program, an instance its template, a timer its service, a link its target, a line its file.",
      "Settle that leftover."),
  UNIT_FILE_STAYS(
      Strength.DOUBT,
      true,
      "its unit file stays",
      "It is the state of a unit whose file stays.",
      "Name it with `--also`, or use `--forget`."),
  OTHER_CONNECTION(
      Strength.FIRM,
      true,
      "the host's last play has another connection",
      "It was made over another connection than the host's last play has.",
      "Remove it by hand."),
  CHANGED(
      Strength.BY_HAND,
      true,
      "it has changed since",
      "It has changed since plumb made it.",
      "Remove it by hand, or use `--forget`."),
  OTHER_CONTENT(
      Strength.BY_HAND,
      false,
      "it has other content",
      "It is a directory with other content.",
      "Remove it by hand, or use `--forget`."),
  UNKNOWN_CONTENT(
      Strength.BY_HAND,
      false,
      "plumb does not know its content",
      "plumb does not know its content, as with an archive or a private key.",
      "Remove it by hand, or use `--forget`."),
  NOT_REMOVABLE(
      Strength.BY_HAND,
      false,
      "plumb does not remove such things",
      "It is a home, a database, a primary group or another thing that no undo could bring back.",
      "Remove it by hand, or use `--forget`."),
  SECRET_TEXT(
      Strength.BY_HAND,
      true,
      "its text is secret",
      "It is a line with a secret, whose text the record lacks, in a file that stays.",
      "Remove it by hand, or use `--forget`."),
  UNREADABLE(
      Strength.BY_HAND,
      true,
      "it cannot be read",
      "Its state cannot be read.",
      "Remove it by hand, or use `--forget`."),
  REFUSED(
      Strength.BY_HAND,
      true,
      "its removal is refused: %s",
      "Its module refuses the removal, such as that of plumb's own key.",
      "Remove it by hand, or use `--forget`."),
  OWN_LOGIN(
      Strength.FIRM,
      true,
      "plumb's login may need it for sudo",
      "It is an undeclared file of sudo with a rule for plumb's login, or for one of its groups.",
      "Declare it, or add it to `except`."),
  LOGIN_UNKNOWN(
      Strength.DOUBT,
      true,
      "plumb may log in with it",
      "It is an undeclared key of plumb's login, and a fleet makes the connection.",
      "Name it with `--also`."),
  NO_COPY(
      Strength.DOUBT,
      true,
      "plumb cannot keep a copy, because %s",
      "plumb has not made it, and its copy exceeds the limit of a run or the free space.",
      "Name it with `--also`, which removes it for good."),
  HOME_OF_REMOVED(
      Strength.FIRM,
      true,
      "plumb removes no home, and will not list this one again",
      "It is the home of an account that this prune removes.",
      "Remove it by hand, if you want to."),
  FORGOTTEN(
      Strength.FIRM,
      true,
      "--forget names it",
      "`--forget` names it.",
      "Nothing: it leaves the list.");

  /** What overrides a rule. */
  enum Strength {
    /** The option {@code --also} does. */
    DOUBT("; name it with --also"),
    FIRM(""),
    /** Only the user can remove the thing. */
    BY_HAND("; remove it by hand, or use --forget");

    private final String remedy;

    Strength(String remedy) {
      this.remedy = remedy;
    }
  }

  /**
   * A rule as it applies to one thing.
   *
   * @param text without the remedy
   */
  public record Reason(KeepRule rule, String text) {

    public Reason in(String playbook) {
      return new Reason(rule, "in " + playbook + ", " + text);
    }

    String describe() {
      return text + rule.strength.remedy;
    }
  }

  private final Strength strength;
  private final boolean needsDecision;
  private final String reason;
  private final String sentence;
  private final String wayOut;

  /**
   * @param needsDecision false if nothing is lost while the thing stays, so that a list only counts
   *     it
   * @param reason for the list, with a placeholder for each detail
   */
  KeepRule(
      Strength strength, boolean needsDecision, String reason, String sentence, String wayOut) {
    this.strength = strength;
    this.needsDecision = needsDecision;
    this.reason = reason;
    this.sentence = sentence;
    this.wayOut = wayOut;
  }

  public Reason because(Object... details) {
    return new Reason(this, reason.formatted(details));
  }

  boolean isDoubt() {
    return strength == Strength.DOUBT;
  }

  /**
   * Returns whether the project may declare the thing after all, so that it is not known to be
   * drift.
   */
  boolean mayBeDeclared() {
    return isGuess()
        || EnumSet.of(
                PLAY_LEFT,
                NEWER_COMMIT,
                UNKNOWN_AGE,
                OTHER_HOLDER,
                FORMER_HOLDER,
                OLDER_PLUMB,
                DECLARED_ELSEWHERE,
                LOGIN_UNKNOWN)
            .contains(this);
  }

  /** Returns whether it applies to a stranger's thing as well, since it rests on no record. */
  boolean isGuess() {
    return EnumSet.of(TASK_NOT_RUN, IN_WRITTEN_TREE, UNCHECKED_PLAYBOOK).contains(this);
  }

  public boolean needsDecision() {
    return needsDecision;
  }

  /** Returns when it applies, in Markdown. */
  public String sentence() {
    return sentence;
  }

  /** Returns what the user can do, in Markdown. */
  public String wayOut() {
    return wayOut;
  }
}
