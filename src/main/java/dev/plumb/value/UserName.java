package dev.plumb.value;

import java.util.regex.Pattern;

/** The name of a user or a group on a host, or its number. */
public record UserName(String value) {

  /** Names that shadow's useradd accepts, plus upper case and a final $ (Samba), plus numbers. */
  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,31}\\$?");

  public static final UserName ROOT = new UserName("root");

  public UserName {
    if (!VALID.matcher(value).matches()) {
      throw new IllegalArgumentException(
          "must be a user or group name such as \"etcd\", but was \"" + value + "\"");
    }
    if (value.startsWith("0")) {
      value = value.replaceFirst("^0+(?=[0-9]+$)", "");
    }
  }

  public static UserName of(String value) {
    return new UserName(value);
  }

  @Override
  public String toString() {
    return value;
  }
}
