package dev.plumb.cli.command;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.JinjaExpression;
import java.util.List;
import java.util.Optional;

/** Recognizes the errors of Ansible content that was read as plumb's own. */
public final class JinjaProblems {

  /** So many errors in files with Jinja2 are not what a conversion left behind. */
  private static final int MANY = 4;

  private static final String REMEDY =
      """
      To run Ansible content unchanged, add the option:
          --ansible
      To translate it to FreeMarker, plumb's own language, run:
          plumb convert DIRECTORY -o NEW_DIRECTORY\
      """;

  private JinjaProblems() {}

  /**
   * Returns one short error instead of the problems of Ansible content; other problems unchanged.
   */
  public static List<Diagnostic> condensed(List<Diagnostic> problems) {
    List<Diagnostic> errors =
        problems.stream()
            .filter(each -> each.isError() && each.place().language() == Language.FREEMARKER)
            .toList();
    List<SourceText> sources =
        errors.stream().map(each -> each.place().source()).distinct().toList();
    long jinja =
        sources.stream().mapToLong(source -> JinjaExpression.in(source.text()).size()).sum();
    long freeMarker =
        sources.stream()
            .mapToLong(source -> source.text().split("\\$\\{|\\[=", -1).length - 1)
            .sum();
    Optional<Diagnostic> first = errors.stream().filter(ProblemKind::isAboutJinja).findFirst();
    if (first.isPresent() ? jinja < freeMarker : errors.size() < MANY || jinja <= freeMarker) {
      return problems;
    }
    // A template among playbooks of plumb's own gets the translation of each of its tags.
    boolean onlyTemplates = sources.stream().allMatch(source -> source.name().endsWith(".ftl"));
    if (problems.size() == 1 || onlyTemplates || (jinja == freeMarker && errors.size() <= MANY)) {
      return problems.stream()
          .map(each ->
              first.equals(Optional.of(each))
                  ? each.withDetail(each.detail() + "\n" + REMEDY)
                  : each)
          .toList();
    }
    return List.of(
        Diagnostic.error(
            "Ansible content",
            first.orElse(errors.getFirst()).place(),
            "These files are written for Ansible, with templates in Jinja2. This is one of %d problems.\n%s"
                .formatted(problems.size(), REMEDY)));
  }
}
