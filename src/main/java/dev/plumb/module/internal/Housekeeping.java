package dev.plumb.module.internal;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.EarlierTasks;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.value.RemotePath;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Work that only makes other changes effective. Nobody reviews it, and time alone can make it due,
 * so a saved plan neither needs nor compares it.
 */
public enum Housekeeping {
  PACKAGE_LISTS("package lists"),
  DAEMON_RELOAD("daemon_reload"),
  MANUAL_MARKS("manual marks");

  /** The kind of resource that a task changes if it updates the lists. */
  public static final String LISTS_RESOURCE = "package lists";

  /** The title of the script that marks packages as installed manually. */
  private static final String OF_APT_MARK = "# apt-mark manual\n";

  /** The option that each update of apt's lists has, also as a part of another change. */
  public static final String OF_APT_UPDATE = "APT::Update::Error-Mode=any";

  /** apt does not touch its directory if no list is new. */
  public static final Step MARK_APT_UPDATE = Step.run("touch", "-c", "/var/lib/apt/lists");

  /** What a check knows of the housekeeping of earlier tasks. */
  public interface Earlier extends EarlierTasks {

    /** Returns whether an earlier task would do it. */
    boolean wouldDo(Housekeeping work);

    /** Returns whether a task would change something at or below a path, and none does it later. */
    boolean wouldNeed(Housekeeping work, RemotePath path);
  }

  /** A spec that may ask for the newest packages, which only updated lists show. */
  public interface FollowsLists {
    boolean followsLists();
  }

  private final String property;

  Housekeeping(String property) {
    this.property = property;
  }

  /** Returns the property of the changes that are this work. */
  public String property() {
    return property;
  }

  /** Returns whether the changes of a property are housekeeping. */
  public static boolean hasProperty(String name) {
    return name.equals(PACKAGE_LISTS.property) || name.equals(DAEMON_RELOAD.property);
  }

  /** Returns whether there are changes, and all are housekeeping. */
  public static boolean isAll(List<Change> changes) {
    return !changes.isEmpty() && changes.stream().allMatch(each -> hasProperty(each.property()));
  }

  /** Returns the changes and steps that a reviewer approves. */
  public static List<Change> without(List<Change> changes) {
    return changes.stream()
        .filter(change -> !hasProperty(change.property()))
        .map(change ->
            change.as(
                change.property(),
                change.steps().stream()
                    .filter(step -> !updatesLists(step) && !marks(step))
                    .toList()))
        .toList();
  }

  /** Returns the work that a plan includes. */
  public static Set<Housekeeping> in(Plan<?> plan) {
    return switch (plan) {
      case Plan.Needed<?> needed -> in(needed.changes());
      case Plan.Action<?> action -> in(action.changes());
      case Plan.Waiting<?> waiting -> in(waiting.condition());
      default -> Set.of();
    };
  }

  public static Set<Housekeeping> in(List<Change> changes) {
    Set<Housekeeping> work = EnumSet.noneOf(Housekeeping.class);
    for (Change change : changes) {
      if (change.property().equals(DAEMON_RELOAD.property)) {
        work.add(DAEMON_RELOAD);
      } else if (change.property().equals(PACKAGE_LISTS.property)
          || change.steps().stream().anyMatch(Housekeeping::updatesLists)) {
        work.add(PACKAGE_LISTS);
      }
      if (change.steps().stream().anyMatch(Housekeeping::marks)) {
        work.add(MANUAL_MARKS);
      }
    }
    return work;
  }

  private static Set<Housekeeping> in(Step step) {
    Set<Housekeeping> work = EnumSet.noneOf(Housekeeping.class);
    if (updatesLists(step)) {
      work.add(PACKAGE_LISTS);
    }
    if (marks(step)) {
      work.add(MANUAL_MARKS);
    }
    return work;
  }

  private static boolean marks(Step step) {
    return switch (step) {
      case Step.Run(Command command) -> marks(command);
      case Step.Await await -> marks(await.condition());
      default -> false;
    };
  }

  private static boolean marks(Command command) {
    return command.words().stream().anyMatch(word -> word.startsWith(OF_APT_MARK));
  }

  private static boolean updatesLists(Step step) {
    return switch (step) {
      case Step.Run(Command command) ->
          step.equals(MARK_APT_UPDATE) || command.words().contains(OF_APT_UPDATE);
      case Step.Await await ->
          await.condition().words().stream().anyMatch(word -> word.contains(OF_APT_UPDATE));
      default -> false;
    };
  }
}
