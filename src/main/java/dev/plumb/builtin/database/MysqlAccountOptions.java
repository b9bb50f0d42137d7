package dev.plumb.builtin.database;

import dev.plumb.module.Arg;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The arguments of mysql_user that SHOW CREATE USER shows. */
record MysqlAccountOptions(
    @Arg(
            doc = "Limits by their names, such as MAX_USER_CONNECTIONS; 0 removes one.",
            example = "{MAX_USER_CONNECTIONS: 20}")
        Map<String, String> resourceLimits,
    @Arg(doc = "Whether the user cannot log in. Left unchanged by default.", example = "true")
        Optional<Boolean> locked,
    @Arg(doc = "When the password expires. Left unchanged by default.", example = "never")
        Optional<Expiry> passwordExpire,
    @Arg(doc = "With password_expire interval: the days.", example = "90")
        Optional<Integer> passwordExpireInterval) {

  /** When a password expires. */
  enum Expiry {
    NOW,
    NEVER,
    DEFAULT,
    INTERVAL
  }

  MysqlAccountOptions {
    resourceLimits.forEach((name, value) -> {
      if (!name.matches("(?i)MAX_[A-Z_]+") || !value.matches("\\d+(\\.\\d+)?")) {
        throw new IllegalArgumentException(
            "must have \"resource_limits\" such as MAX_USER_CONNECTIONS: 20");
      }
    });
    if (passwordExpire.equals(Optional.of(Expiry.INTERVAL))
        && passwordExpireInterval.orElse(0) < 1) {
      throw new IllegalArgumentException(
          "must have a number of days as \"password_expire_interval\"");
    }
  }

  boolean isDeclared() {
    return !resourceLimits.isEmpty() || locked.isPresent() || passwordExpire.isPresent();
  }

  /** Returns the clauses of ALTER USER that an account with this SHOW CREATE USER lacks. */
  List<String> missingIn(String shown) {
    List<String> clauses = new ArrayList<>();
    new TreeMap<>(resourceLimits)
        .forEach((name, value) -> {
          String limit = name.toUpperCase(Locale.ROOT);
          Matcher now = Pattern.compile(" " + limit + " ([\\d.]+)").matcher(shown);
          if (new BigDecimal(now.find() ? now.group(1) : "0").compareTo(new BigDecimal(value))
              != 0) {
            clauses.add("WITH " + limit + " " + value);
          }
        });
    locked
        .filter(lock -> lock != shown.contains(" ACCOUNT LOCK"))
        .ifPresent(lock -> clauses.add(lock ? "ACCOUNT LOCK" : "ACCOUNT UNLOCK"));
    passwordExpire
        .filter(expiry -> !expires(expiry, shown))
        .ifPresent(expiry -> clauses.add(clause(expiry)));
    return clauses;
  }

  private String clause(Expiry expiry) {
    return "PASSWORD EXPIRE"
        + switch (expiry) {
          case NOW -> "";
          case NEVER, DEFAULT -> " " + expiry;
          case INTERVAL -> " INTERVAL " + passwordExpireInterval.orElseThrow() + " DAY";
        };
  }

  private boolean expires(Expiry expiry, String shown) {
    return switch (expiry) {
      case NOW ->
          Pattern.compile(" PASSWORD EXPIRE(?! (NEVER|DEFAULT|INTERVAL))").matcher(shown).find();
      case DEFAULT ->
          !shown.contains(" PASSWORD EXPIRE NEVER") && !shown.contains(" PASSWORD EXPIRE INTERVAL");
      case NEVER, INTERVAL -> shown.contains(clause(expiry));
    };
  }
}
