package dev.plumb.module.internal;

import java.util.List;

/** The arguments by which modules name what they manage. */
public final class SubjectArguments {

  /** The most telling first. None of them takes a credential. */
  public static final List<String> NAMES =
      List.of(
          "dest",
          "path",
          "destfile",
          "name",
          "unit",
          "pkg",
          "project_src",
          "dev",
          "device",
          "lv",
          "vg",
          "port",
          "chain",
          "filename",
          "domain",
          "user");

  private SubjectArguments() {}
}
