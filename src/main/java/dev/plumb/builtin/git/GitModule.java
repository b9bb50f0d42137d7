package dev.plumb.builtin.git;

import dev.plumb.builtin.git.GitState.Wanted;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Cleanup;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps a checkout of a Git repository at a branch, tag or commit. */
public final class GitModule implements TaskModule<GitSpec, GitState> {

  private static final Duration LIMIT = Duration.ofMinutes(30);

  // The reference below refs/plumb marks what plumb checked out: commits after it are somebody's
  // work.
  private static final String CHECKOUT =
      "# git checkout\n"
          + PlacementFunctions.ENTER
          + GitState.CREDENTIALS
          + Cleanup.FUNCTIONS
          + GitRecovery.FUNCTIONS
          + """
          git=$1 d=$2 url=$3 remote=$4 branch=$5 commit=$6 depth=$7 single=$8
          shift 8
          recursive=$1 refspec=$2 version=$3 force=$4
          visit "$d" :
          new= resumed=
          [ -e .git ] || mkdir .git || exit
          g=.git
          [ -d .git ] || g=$("$git" rev-parse --absolute-git-dir) || exit
          note=$g/NOTE
          if [ -e "$note" ]; then resumed=yes && unlock "$g" || exit; else true >"$note" || exit; fi
          if ! "$git" --git-dir="$g" rev-parse -q --verify HEAD >/dev/null 2>&1; then
            new=yes && "$git" init -q . || exit
          fi
          if [ -s "$note" ]; then
            temporary && take_back "$(cat "$note")" || exit
            x=$("$git" status --porcelain --untracked-files=no --ignore-submodules) || exit
            [ -z "$x" ] || [ "$force" ] || no "$d has changed files, which an update would discard; save them, or discard them with force: true"
          fi
          # A checkout that was complete before stays so.
          unchanged() { x=$?; [ "$new$resumed" ] || rm -f "$note"; exit $x; }
          "$git" config "remote.$remote.url" "$url" || exit
          "$git" config "remote.$remote.fetch" "+refs/heads/*:refs/remotes/$remote/*" || exit
          set -- ${depth:+--depth "$depth"}
          if [ "$branch" ] && [ "$depth$single" != false ]; then
            run fetch -q "$@" "$remote" "+refs/heads/$branch:refs/remotes/$remote/$branch" || unchanged
          elif [ "$depth" ]; then
            run fetch -q "$@" "$remote" "$version" || run fetch -q --tags --force "$remote" || unchanged
          else
            run fetch -q --tags --force "$remote" || unchanged
          fi
          [ -z "$refspec" ] || run fetch -q "$@" "$remote" "$refspec" || unchanged
          # As after a clone: a short name of the default branch, if it was fetched.
          [ -z "$new" ] || run remote set-head "$remote" --auto >/dev/null 2>&1
          if [ "$branch" ]; then
            set -- -B "$branch" "$remote/$branch"
          else
            "$git" cat-file -e "$commit^{commit}" 2>/dev/null || run fetch -q "$remote" "$commit" || unchanged
            set -- --detach "$commit"
          fi
          for x; do :; done
          x=$("$git" rev-parse --verify "$x^{commit}") || unchanged
          echo "$x" >"$note" || exit
          sync -- "$note" 2>/dev/null
          x=$("$git" checkout -q "${force:---no-overwrite-ignore}" "$@" -- 2>&1) || {
            printf '%s\\n' "$x" >&2
            [ "$force" ] || echo 'plumb: if local files are in the way, move them, or overwrite them with force: true' >&2
            # git refuses before it writes anything.
            case $x in *Aborting*) true >"$note" && { false || unchanged; } ;; esac
            exit 1
          }
          if [ "$recursive" = true ] && [ -e .gitmodules ]; then
            "$git" submodule -q sync --recursive && run submodule -q update --init --recursive $force || exit
          fi
          "$git" update-ref refs/plumb/checkout HEAD && rm -f "$note"
          """
              .replace("NOTE", GitRecovery.NOTE);

  @Override
  public ModuleInfo<GitSpec> info() {
    return ModuleInfo.of(
            "git",
            GitSpec.class,
            "Keeps a checkout of a Git repository at a branch, tag or commit.")
        .with(ModuleTrait.USES_DIRECTORY_TREES);
  }

  @Override
  public Probe<GitState> probe(GitSpec spec) {
    return GitState.probe(spec);
  }

  @Override
  public Plan<GitState> plan(GitSpec spec, GitState state) {
    return switch (state) {
      case GitState.NoGit _ ->
          Plan.blocked(
              "No git on the host",
              "There is no program %s on the host. Install the package git in an earlier task."
                  .formatted(spec.executable()));
      case GitState.Occupied _ ->
          Plan.failed(
              "Directory is not empty",
              "%s has files, but is not a checkout. Remove it or choose another \"dest\"."
                  .formatted(spec.dest()));
      case GitState.Missing _ when !spec.cloneMissing() -> Plan.inSync();
      case GitState.Missing(Optional<Wanted> wanted) ->
          update(spec, "absent", "", false, wanted.orElse(new Wanted("", Optional.empty())));
      case GitState.Checkout found when found.wanted().isEmpty() -> Plan.inSync();
      case GitState.Checkout found
          when !spec.force() && (found.modified() || found.unpublished()) ->
          Plan.failed(
              "Local changes in the checkout",
              "%s has %s, which an update would discard. Save them, or discard them with:\n    force: true"
                  .formatted(
                      spec.dest(),
                      found.modified() ? "changed files" : "commits that the remote lacks"));
      case GitState.Checkout found ->
          update(
              spec,
              found.commit().isEmpty() ? "incomplete" : shorten(found.commit()),
              found.url(),
              found.modified(),
              found.wanted().orElseThrow());
    };
  }

  private static Plan<GitState> update(
      GitSpec spec, String before, String url, boolean modified, Wanted wanted) {
    if (wanted.commit().isEmpty()) {
      return Plan.failed(
          "No such version",
          "%s has no branch and no tag %s.".formatted(spec.url(), spec.version()));
    }
    List<Change> changes = new ArrayList<>();
    if (!shorten(wanted.commit()).equals(before)) {
      changes.add(Change.of("commit", before, shorten(wanted.commit())));
    }
    if (modified) {
      changes.add(Change.of("changed files", "yes", "discarded"));
    }
    if (!url.isEmpty()) {
      Change.addDifference(changes, "remote", url, spec.url());
    }
    if (changes.isEmpty()) {
      return Plan.inSync();
    }
    return Plan.of(
        Change.withSteps(changes, List.of(checkout(spec, wanted))),
        new GitState.Checkout(wanted.commit(), spec.url(), false, false, Optional.of(wanted)));
  }

  private static Step checkout(GitSpec spec, Wanted wanted) {
    return new Step.Run(
        Command.shell(
                CHECKOUT,
                spec.executable(),
                spec.dest().value(),
                spec.url(),
                spec.remote(),
                wanted.branch().orElse(""),
                wanted.commit(),
                spec.depth().map(String::valueOf).orElse(""),
                String.valueOf(spec.singleBranch()),
                String.valueOf(spec.recursive()),
                spec.refspec().orElse(""),
                spec.version(),
                spec.force() ? "--force" : "")
            .withEnvironment(spec.environment())
            .withTimeout(LIMIT));
  }

  private static String shorten(String commit) {
    return commit.substring(0, Math.min(7, commit.length()));
  }

  @Override
  public Map<String, Value> result(GitSpec spec, GitState state, List<Exec> ran) {
    return result(spec, state, state, ran);
  }

  @Override
  public Map<String, Value> result(GitSpec spec, GitState before, GitState state, List<Exec> ran) {
    if (!(state instanceof GitState.Checkout found)) {
      return Map.of();
    }
    Optional<GitState.Checkout> old =
        before instanceof GitState.Checkout checkout ? Optional.of(checkout) : Optional.empty();
    return Map.of(
        "before",
        old.<Value>map(checkout -> Value.text(checkout.commit())).orElse(Value.nothing()),
        "after",
        Value.text(found.commit()),
        "remote_url",
        Value.text(found.url()),
        "remote_url_changed",
        Value.bool(old.filter(checkout -> !checkout.url().equals(found.url())).isPresent()));
  }
}
