package dev.plumb.builtin.system;

import dev.plumb.value.Secret;
import dev.plumb.value.UserName;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a host can have of a user. */
sealed interface UserState {

  /**
   * The user does not exist.
   *
   * @param ownGroup whether a group of that name exists
   */
  record Absent(boolean ownGroup) implements UserState {}

  /**
   * The user exists.
   *
   * @param uid empty only in the expected state, when the host chooses the ID
   * @param gid the number of the primary group; empty in the expected state
   * @param primaryGroup its name when memberships were probed, else its number
   * @param groups the other groups, sorted; empty when they were not probed
   * @param expiry the first day on which the user cannot log in; empty when not probed
   * @param hasHome whether the home directory exists; true when not probed
   * @param ageing {@link PasswordAgeing#NONE} when not probed
   * @param key the user's own SSH key; empty when not probed
   */
  record Present(
      Optional<Integer> uid,
      Optional<Integer> gid,
      String primaryGroup,
      boolean isInGroup,
      Set<String> groups,
      String comment,
      String home,
      String shell,
      Password password,
      Optional<LocalDate> expiry,
      boolean hasHome,
      PasswordAgeing ageing,
      Optional<SshKeyOptions.Key> key,
      Directory directory)
      implements UserState {

    Present(
        Optional<Integer> uid,
        Optional<Integer> gid,
        String primaryGroup,
        boolean isInGroup,
        Set<String> groups,
        String comment,
        String home,
        String shell,
        Password password,
        Optional<LocalDate> expiry,
        boolean hasHome,
        PasswordAgeing ageing,
        Optional<SshKeyOptions.Key> key) {
      this(
          uid,
          gid,
          primaryGroup,
          isInGroup,
          groups,
          comment,
          home,
          shell,
          password,
          expiry,
          hasHome,
          ageing,
          key,
          new Directory(Optional.empty(), Set.of()));
    }

    /** Returns the name that a list of members must have. */
    UserName memberName(UserSpec spec) {
      return directory.name().orElse(spec.name());
    }

    Present withPassword(Password other) {
      return new Present(
          uid,
          gid,
          primaryGroup,
          isInGroup,
          groups,
          comment,
          home,
          shell,
          other,
          expiry,
          hasHome,
          ageing,
          key,
          directory);
    }
  }

  /**
   * What a directory service adds to a user.
   *
   * @param name the host's spelling, if the task has another
   * @param groups those of the task that the host's own files lack
   */
  record Directory(Optional<UserName> name, Set<String> groups) {}

  /** The creation of the user or of its home directory was interrupted. */
  record Unfinished(Present user) implements UserState {}

  /** The task sets what /etc/shadow holds, and the user has no entry there. */
  record Unshadowed(Present user) implements UserState {}

  /** The task asks for a local account, and only a directory service has the name. */
  record NotLocal() implements UserState {}

  /** Another user has the requested ID. */
  record TakenId(String owner) implements UserState {}

  /**
   * Groups that the user must belong to do not exist.
   *
   * @param user the state apart from that
   */
  record MissingGroups(List<String> missing, UserState user) implements UserState {}

  /** What is known of a password. */
  sealed interface Password {

    default Secret hash() {
      return Secret.of("");
    }

    default boolean locked() {
      return false;
    }

    record NotRequested() implements Password {}

    /**
     * @param hash without the "!" that locks it; empty without a password
     */
    record Hash(Secret hash, boolean locked) implements Password {

      static Hash of(Secret field) {
        String text = field.reveal();
        return new Hash(Secret.of(text.replaceFirst("^!+", "")), text.startsWith("!"));
      }
    }

    /** Only root may read it. */
    record Hidden() implements Password {}

    /** /etc/shadow is readable, and has no entry. */
    record Missing() implements Password {}
  }
}
