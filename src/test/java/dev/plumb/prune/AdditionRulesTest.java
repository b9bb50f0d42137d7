package dev.plumb.prune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.TaskModule;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.Inspection;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.remote.RunAs;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.restore.place.Addition;
import dev.plumb.restore.place.Census;
import dev.plumb.restore.place.Places;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rules whose situations no host of a test has. */
@SuppressWarnings("NullAway") // No rule asks the session or the record.
class AdditionRulesTest {

  private static final DriftTracker.Owner NOBODY = new DriftTracker.Owner(null, RunAs.LOGIN);

  private static List<Addition> keysOfRoot(Optional<String> loginKey) {
    return entries(
        "authorized_keys",
        """
        keys 0 root:/root/.ssh/authorized_keys
         ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 ann
        """,
        loginKey);
  }

  private static List<Addition> entries(String place, String section, Optional<String> loginKey) {
    String output = "now 60 -\naccounts 0 -\n root:x:0:0::/root:/bin/sh\n" + section;
    Places places = Places.read(Value.object(place, "root"), Place.NONE);
    return Census.of(
            new Census.Replies(places, List.of(), Reading.of(""), output),
            new Census.LoginAccount("root", List.of(), loginKey))
        .entries();
  }

  private static Candidate judged(Addition addition) {
    return AdditionSearch.withRules(
        Candidate.foreign(NOBODY, addition.thing(), Optional.of(addition), List.of()));
  }

  @Test
  void keepsEachKeyOfTheLoginIfARelayHidesWhichOneItHasUsed() {
    Candidate key = judged(keysOfRoot(Optional.empty()).getFirst());

    assertThat(key.stays().map(KeepRule.Reason::rule)).contains(KeepRule.LOGIN_UNKNOWN);
    assertThat(key.isUndeclared()).isFalse();
    assertThat(judged(keysOfRoot(Optional.of("")).getFirst()).goes()).isTrue();
  }

  @Test
  void exceptsAKeyByItsTextAndNotByItsComment() {
    assertThat(keysOfRoot(Optional.of("")).getFirst().exception())
        .isEqualTo("AAAAC3NzaC1lZDI1NTE5");
  }

  @Test
  void givesANameInACrontabOnlyToTheEntryThatATaskKeeps() {
    List<Addition> lines =
        entries(
            "crontabs",
            """
            crontab 0 root:/var/spool/cron/crontabs/root
             MAILTO=ann
             MAILTO=eve
             #Ansible: backup
             @daily early
             #plumb: backup
             @daily declared
             #plumb: backup
             @daily late
            """,
            Optional.of(""));

    assertThat(lines)
        .extracting(Addition::text)
        .containsExactly("MAILTO", "MAILTO=eve", "@daily early", "backup", "@daily late");
  }

  @Test
  void keepsWhatItsModuleRefusesToRemove() {
    Candidate lock =
        Candidate.foreign(
            NOBODY, Thing.named("lock", "lock", "door", true), Optional.empty(), List.of());

    Reading<Candidate> found =
        new Inspection(null, new ModuleRegistry(List.of(new LockModule())), List.of("door"))
            .probe(lock, Set.of())
            .read(List.of());

    assertThat(found.map(Candidate::stays))
        .isEqualTo(Reading.of(Optional.of(KeepRule.REFUSED.because("Would lock plumb out"))));
  }

  private static final class LockModule implements TaskModule<LockModule.Spec, String>, Restorer {

    record Spec() {}

    @Override
    public ModuleInfo<Spec> info() {
      return ModuleInfo.of("lock", Spec.class, "Keeps a lock.");
    }

    @Override
    public Probe<String> probe(Spec spec) {
      return Probe.constant("");
    }

    @Override
    public Plan<String> plan(Spec spec, String found) {
      return Plan.inSync();
    }

    @Override
    public Probe<Restorer.Found> restore(Thing left, Thing desired) {
      return Probe.constant(
          new Restorer.Found(
              left,
              Plan.refused("Would lock plumb out", "It is the only door."),
              UndoScope.NOTHING));
    }
  }

  @Test
  void exceptsAJobByItsMaskedLineAndNoOtherJob() {
    String job =
        "* * * * * PGPASSWORD=%s pg_dump --host db.example.com --format custom --file /srv/backup/last %s";
    List<Addition> lines =
        entries(
            "crontabs",
            "crontab 0 root:/var/spool/cron/crontabs/root\n %s\n %s\n"
                .formatted(job.formatted("hush", "shop"), job.formatted("hush", "blog")),
            Optional.of(""));
    Places places =
        Places.read(
            Value.object(
                "except", "crontab line " + job.formatted("********", "shop") + " of root"),
            Place.NONE);

    assertThat(lines).map(places::excepts).containsExactly(true, false);
  }
}
