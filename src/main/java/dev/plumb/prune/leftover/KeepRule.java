package dev.plumb.prune.leftover;

import java.util.EnumSet;

/** The reasons for which a prune keeps a thing. The manual's table is generated from them. */
public enum KeepRule {
  ONLY_BY_NAME(
      Strength.DOUBT,
      true,
      "a prune removes it only on request",
      "It is an account, a group, a group membership, a package, a rule of ufw, or an undeclared configuration file of sshd. A prune never removes these unless you name them.",
      "Name it with `--also`. An undo can bring back a membership, a rule or a file, but no account, group or package."),
  TASK_NOT_RUN(
      Strength.DOUBT,
      true,
      "the task \"%s\" may declare it, but %s",
      "The task that created it is still in the playbook, but is skipped, for example because `when` is false. Or the task depends on a result that a check does not have.",
      "Delete the task or the loop item, or name the resource with `--also`."),
  PLAY_LEFT(
      Strength.DOUBT,
      true,
      "the task \"%s\" may declare it, but %s",
      "A play created it, and you have since taken the host out of that play's group.",
      "Apply the playbook, then prune. If the host is in no play any more, select it with `--limit`, and use `--also`."),
  IN_WRITTEN_TREE(
      Strength.DOUBT,
      true,
      "the task \"%s\" writes all of %s without naming its files",
      "It is in an exclusive directory that a task such as `git` fills. plumb does not know which files that task writes, so it cannot tell them from a stranger's.",
      "Add it to `except` in `plumb_exclusive`, or name it with `--also`."),
  HOST_NOT_APPLIED(
      Strength.DOUBT,
      true,
      "the host has pending changes, which you should apply first",
      "You have not applied the edit that dropped it, and the host has pending changes. If you replace `old.pem` with `new.pem`, nginx uses `old.pem` until you apply.",
      "Apply the playbook, then prune."),
  NOT_REPLACED(
      Strength.DOUBT,
      false,
      "its task has pending changes, and no apply has replaced it yet",
      "Its task creates a different resource in each run, such as a directory with the time in its name, and this is the latest one.",
      "Nothing. It can be pruned once the next apply has created its successor."),
  NEWER_COMMIT(
      Strength.DOUBT,
      true,
      "a newer commit has applied it, which you should pull",
      "It was applied from a commit that is newer than your checkout.",
      "Pull."),
  UNKNOWN_AGE(
      Strength.DOUBT,
      true,
      "its age is unknown, because %s",
      "Git [cannot tell](#git) whether the commit that applied it is newer than your checkout.",
      "Fetch, or name it with `--also`."),
  OTHER_HOLDER(
      Strength.DOUBT,
      false,
      "it was declared by %s",
      "Another playbook of the project declared it when that playbook was last applied. For a resource that grants access, the same holds for another inventory.",
      "Apply that playbook or inventory, so that the host learns whether it still declares the resource."),
  FORMER_HOLDER(
      Strength.DOUBT,
      true,
      "it was declared by %s",
      "It was applied before you renamed the playbook, host, inventory or project.",
      "[Move it to the new name](#renames), or name it with `--also`."),
  OLDER_PLUMB(
      Strength.DOUBT,
      true,
      "an older plumb has applied something since",
      "An older version of plumb, which does not record its resources, has applied something to the host since. That run may have declared it. A failed write of an unknown run counts the same.",
      "Name it with `--also`."),
  LOST_RUN(
      Strength.DOUBT,
      true,
      "an apply of %s could not be recorded, and may have declared it",
      "The host's disk was full during that apply.",
      "Free some space and apply that whole playbook again, or name it with `--also`. If the playbook is gone, delete its file `lost.*` beside the record."),
  DECLARED_ELSEWHERE(
      Strength.FIRM,
      false,
      "%s declares it; apply that playbook",
      "Another playbook of the project declares it.",
      "Apply that playbook."),
  UNCHECKED_PLAYBOOK(
      Strength.DOUBT,
      true,
      "%s may declare it, but cannot be checked (%s)",
      "Another playbook of the project has an error, so plumb cannot tell whether it declares the resource.",
      "Correct that playbook, or name the resource with `--also`."),
  NEEDED(
      Strength.FIRM,
      false,
      "%s needs it",
      "This prune removed it, checked the playbooks again, and found that a task had a different result. So it restored the resource.",
      "Declare it again, or use `--forget`."),
  NEEDED_BEFORE(
      Strength.DOUBT,
      false,
      "the task \"%s\" needs it",
      "An earlier prune had to restore it for that reason.",
      "Declare it again, use `--forget`, or try again with `--also`."),
  USED_BY_TASK(
      Strength.DOUBT,
      false,
      "the task \"%s\" may rely on it",
      "A task uses it without declaring it. For example, the task declares a link to it, or starts an instance of this unit template.",
      "Declare it again, or use `--forget`."),
  SHARED_LINES(
      Strength.DOUBT,
      false,
      "a task declares some of its lines",
      "It is a part of a file, and a task with another module declares some of the same lines. For example, a `lineinfile` keeps one line of a leftover block.",
      "Use `--forget`."),
  NAMED_IN_FILE(
      Strength.DOUBT,
      true,
      "%s names it",
      "Its path occurs in a file that the project declares, in a unit in `/etc/systemd/system`, or in a crontab.",
      "Declare it again, edit that file, or name the resource with `--also`."),
  TOGETHER(
      Strength.FIRM,
      false,
      "it can be removed only together with %s",
      "Another leftover stays and needs it. A unit needs its file and its program, an instance its unit template, a timer its service, a link its target, and a line its file.",
      "Look up why the other leftover stays, and resolve that."),
  UNIT_FILE_STAYS(
      Strength.DOUBT,
      true,
      "its unit file stays",
      "plumb started or enabled a service, and no task does so any more, but the prune does not remove the unit's file. The service stays as it is.",
      "Name it with `--also` to stop or disable it, or use `--forget`."),
  OTHER_CONNECTION(
      Strength.FIRM,
      true,
      "the host's last play has another connection",
      "It was created over a different connection than the one that the host's last play uses.",
      "Remove it by hand."),
  CHANGED(
      Strength.BY_HAND,
      true,
      "it has changed since",
      "Somebody has changed it since plumb created it.",
      "Remove it by hand, or use `--forget`."),
  OTHER_CONTENT(
      Strength.BY_HAND,
      false,
      "it has other content",
      "It is a directory that contains files which are not leftovers.",
      "Remove it by hand, or use `--forget`."),
  UNKNOWN_CONTENT(
      Strength.BY_HAND,
      false,
      "plumb does not know its content",
      "plumb does not know its content, as with an archive or a private key, and so cannot tell whether somebody has changed it.",
      "Remove it by hand, or use `--forget`."),
  NOT_REMOVABLE(
      Strength.BY_HAND,
      false,
      "plumb does not remove such things",
      "It is a home directory, a database, a primary group or another resource that no undo could bring back.",
      "Remove it by hand, or use `--forget`."),
  SECRET_TEXT(
      Strength.BY_HAND,
      true,
      "its text is secret",
      "It is a line with a secret, in a file that stays. The host's record does not store such a line, so plumb cannot find it in the file.",
      "Remove it by hand, or use `--forget`."),
  UNREADABLE(
      Strength.BY_HAND,
      true,
      "it cannot be read",
      "plumb cannot read its present state.",
      "Remove it by hand, or use `--forget`."),
  REFUSED(
      Strength.BY_HAND,
      true,
      "its removal is refused: %s",
      "Its module refuses to remove it. An example is the key with which plumb logs in.",
      "Remove it by hand, or use `--forget`."),
  OWN_LOGIN(
      Strength.FIRM,
      true,
      "plumb's login may need it for sudo",
      "It is an undeclared sudoers file with a rule for the user as whom plumb logs in, or for one of that user's groups.",
      "Declare it, or add it to `except` in `plumb_exclusive`."),
  LOGIN_UNKNOWN(
      Strength.DOUBT,
      true,
      "plumb may log in with it",
      "It is an undeclared key of the user as whom plumb logs in. A fleet's worker makes the connection, so plumb does not know which key that uses.",
      "Name it with `--also`."),
  NO_COPY(
      Strength.DOUBT,
      true,
      "plumb cannot keep a copy, because %s",
      "plumb did not create it, and so would save a copy before it removes it. That copy would exceed the run's limit or the free disk space.",
      "Name it with `--also`, which removes it for good."),
  HOME_OF_REMOVED(
      Strength.FIRM,
      true,
      "plumb removes no home, and will not list this one again",
      "It is the home directory of an account that this prune removes.",
      "Remove it by hand, if you want to."),
  FORGOTTEN(
      Strength.FIRM,
      true,
      "--forget names it",
      "You have named it with `--forget`.",
      "Nothing. It is not listed again.");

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
                LOST_RUN,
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
