package dev.plumb.builtin.database;

import static dev.plumb.builtin.database.MysqlLogin.literal;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Manages users of MySQL and MariaDB. */
public final class MysqlUserModule
    implements TaskModule<MysqlUserModule.Spec, Optional<MysqlUserModule.Account>> {

  /** When the password of an existing user is changed. */
  enum UpdatePassword {
    ALWAYS,
    ON_CREATE
  }

  record Spec(
      @Arg(doc = "The user.", example = "app", aliases = "user") String name,
      @Arg(
              doc = "The host that the user connects from; % means any.",
              example = "'10.0.0.%'",
              defaultValue = "localhost")
          String host,
      @Arg(doc = "The password.", example = "${app_db_password}") Optional<Secret> password,
      @Arg(doc = "Whether the password is a hash of the plugin mysql_native_password.")
          boolean encrypted,
      @Arg(
              doc = "When the password of an existing user is changed.",
              example = "on_create",
              defaultValue = "always")
          UpdatePassword updatePassword,
      @Arg(
              doc =
                  "The privileges, as DATABASE.TABLE:PRIVILEGE,PRIVILEGE with a slash between"
                      + " several objects, or as a mapping of objects to privileges. Others are"
                      + " revoked.",
              example = "'app.*:ALL/reports.*:SELECT'")
          Optional<Value> priv,
      @Arg(doc = "Whether other privileges are kept.") boolean appendPrivs,
      @Arg(doc = "Accepted for Ansible compatibility; ignored: names keep their case.")
          boolean columnCaseSensitive,
      @Arg(
              doc =
                  "What connections of the user must have: SSL, X509, or some of CIPHER, ISSUER and"
                      + " SUBJECT with their values. An empty mapping removes the requirement. Left"
                      + " unchanged by default.",
              example = "{SSL: true}")
          Optional<Value> tlsRequires,
      @Arg(doc = "Whether the user exists.", example = "absent", defaultValue = "present")
          Presence state,
      MysqlLogin login) {

    Spec {
      // As in Ansible: roles pass an empty text for a password that they do not manage.
      password = password.filter(given -> !given.reveal().isEmpty());
      if (encrypted
          && password.filter(hash -> !hash.reveal().matches("\\*[0-9A-Fa-f]{40}")).isPresent()) {
        throw new IllegalArgumentException(
            "must have a \"password\" of a star and 40 hexadecimal digits with \"encrypted\"");
      }
      grants(priv);
      tlsRequires.ifPresent(MysqlTls::declared);
    }

    private static Optional<MysqlGrants> grants(Optional<Value> priv) {
      return priv.map(
          value ->
              MysqlGrants.declared(
                  value instanceof Value.Entries entries
                      ? String.join(
                          "/",
                          entries.map().entrySet().stream()
                              .map(entry -> entry.getKey() + ":" + entry.getValue())
                              .toList())
                      : value.toString()));
    }

    String account() {
      return literal(name) + "@" + literal(host);
    }
  }

  /**
   * A user that exists.
   *
   * @param hasPassword whether the password is the wanted one, if any
   * @param requires the clause REQUIRE
   */
  record Account(boolean hasPassword, MysqlGrants grants, String requires) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("mysql_user", Spec.class, "Manages users of MySQL and MariaDB.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.with(
        ResourceUse.of(Resource.of("MySQL user", spec.name() + "@" + spec.host()), spec.state())
            .with("password", spec.password())
            .with("priv", spec.priv())
            .with("tls_requires", spec.tlsRequires()));
  }

  @Override
  public Probe<Optional<Account>> probe(Spec spec) {
    Probe<String> stored =
        Probe.output(
            spec.login()
                .mysql(
                    "SELECT %s, authentication_string FROM mysql.user WHERE User = %s AND Host = %s"
                        .formatted(MysqlTls.COLUMNS, literal(spec.name()), literal(spec.host()))));
    Command show = spec.login().mysql("SHOW GRANTS FOR " + spec.account());
    Probe<Optional<MysqlGrants>> grants =
        Probe.of(
            show,
            answer ->
                answer.succeeded()
                    ? Reading.of(Optional.of(MysqlGrants.parse(answer.out().lines().toList())))
                    : answer.err().startsWith("ERROR 1141 ")
                        ? Reading.of(Optional.empty())
                        : Reading.unreadable(
                            "The grants could not be read: " + answer.err().strip()));
    return stored.and(
        grants,
        (line, found) -> {
          // The hash comes last, because its salt may contain a tab.
          String[] fields = (line + "\t\t\t\t").split("\t", 5);
          return found.map(
              all ->
                  new Account(
                      hasPassword(spec, fields[4].stripTrailing()), all, MysqlTls.parse(fields)));
        });
  }

  private static boolean hasPassword(Spec spec, String stored) {
    return spec.password()
        .map(
            password ->
                spec.encrypted()
                    ? password.reveal().equalsIgnoreCase(stored)
                    : MysqlPassword.matches(password.reveal(), stored))
        .orElse(true);
  }

  @Override
  public Plan<Optional<Account>> plan(Spec spec, Optional<Account> found) {
    if (spec.state() == Presence.ABSENT) {
      return Plan.converge(
          "user exists",
          found,
          Optional.empty(),
          new Step.Run(spec.login().mysql("DROP USER " + spec.account())));
    }
    MysqlGrants now = found.map(Account::grants).orElse(new MysqlGrants(new TreeMap<>()));
    MysqlGrants after =
        Spec.grants(spec.priv())
            .map(wanted -> spec.appendPrivs() ? now.with(wanted) : wanted)
            .orElse(now);
    List<Change> changes = new ArrayList<>();
    List<String> sql = new ArrayList<>();
    if (found.isEmpty()) {
      changes.add(Change.of("user", "absent", "present"));
      sql.add("CREATE USER " + spec.account() + identified(spec));
    } else if (!found.get().hasPassword() && spec.updatePassword() == UpdatePassword.ALWAYS) {
      changes.add(Change.of("password", "another one", "set"));
      sql.add("ALTER USER " + spec.account() + identified(spec));
    }
    String required = found.map(Account::requires).orElse(MysqlTls.NONE);
    String requires = spec.tlsRequires().map(MysqlTls::declared).orElse(required);
    if (!requires.equals(required)) {
      changes.add(Change.of("required of connections", required, requires));
      sql.add("ALTER USER " + spec.account() + " REQUIRE " + requires);
    }
    Change.addDifference(changes, "privileges", now, after);
    // One statement cannot revoke both ALL PRIVILEGES and GRANT OPTION.
    now.without(after)
        .forEach(
            (object, lost) ->
                lost.forEach(
                    privilege ->
                        sql.add(
                            "REVOKE %s ON %s FROM %s"
                                .formatted(
                                    privilege, MysqlGrants.quoted(object), spec.account()))));
    after.without(now).forEach((object, more) -> sql.add(grant(spec, object, more)));
    return changes.isEmpty()
        ? Plan.inSync()
        : Plan.of(
            Change.withSteps(
                changes, List.of(new Step.Run(spec.login().mysql(String.join(";\n", sql))))),
            Optional.of(
                new Account(
                    spec.updatePassword() == UpdatePassword.ALWAYS
                        || found.map(Account::hasPassword).orElse(true),
                    after,
                    requires)));
  }

  private static String identified(Spec spec) {
    return spec.password()
        .map(
            password ->
                spec.encrypted()
                    ? " IDENTIFIED WITH mysql_native_password AS " + literal(password.reveal())
                    : " IDENTIFIED BY " + literal(password.reveal()))
        .orElse("");
  }

  private static String grant(Spec spec, String object, SortedSet<String> privileges) {
    SortedSet<String> names = new TreeSet<>(privileges);
    boolean option = names.remove(MysqlGrants.OPTION);
    return "GRANT %s ON %s TO %s%s"
        .formatted(
            names.isEmpty() ? "USAGE" : String.join(", ", names),
            MysqlGrants.quoted(object),
            spec.account(),
            option ? " WITH GRANT OPTION" : "");
  }
}
