package dev.plumb.builtin.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.host.files.EditedFile;
import dev.plumb.module.ModuleHarness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The modules pam_limits and pamd. */
class PamModulesTest {

  private static final String SERVICE =
      """
      #%PAM-1.0
      auth       required     pam_env.so
      auth       [success=1 default=ignore] pam_unix.so nullok deny=3
      @include common-account
      """;

  private final ModuleHarness<PamLimitsModule.Spec, EditedFile> limits =
      ModuleHarness.of(new PamLimitsModule());
  private final ModuleHarness<PamdModule.Spec, EditedFile> service =
      ModuleHarness.of(new PamdModule());

  private String limit(String args, String text) {
    return new PamLimitsModule()
        .edit(
            limits.read("{domain: '@x', limit_type: soft, limit_item: nofile, %s}".formatted(args)),
            text);
  }

  @Test
  void setsALimit() {
    assertThat(limit("value: 10, comment: jobs", "# none\n"))
        .isEqualTo("# none\n@x\tsoft\tnofile\t10\t#jobs\n");
    assertThat(limit("value: 10", "@x soft nofile 5 # old\n@y soft nofile 5\n"))
        .isEqualTo("@x\tsoft\tnofile\t10\t# old\n@y soft nofile 5\n");
  }

  @Test
  void keepsLimits() {
    assertThat(limit("value: 10", "@x soft nofile 10")).isEqualTo("@x soft nofile 10");
    assertThat(limit("value: 10, use_max: true", "@x soft nofile unlimited\n"))
        .isEqualTo("@x soft nofile unlimited\n");
    assertThat(limit("value: 10, use_min: true", "@x soft nofile 5\n"))
        .isEqualTo("@x soft nofile 5\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          new_control: sufficient                      | auth       sufficient pam_unix.so nullok deny=3
          module_arguments: nullok                     | auth       [success=1 default=ignore] pam_unix.so nullok
          state: args_present, module_arguments: 'deny=5 audit' | auth       [success=1 default=ignore] pam_unix.so nullok deny=5 audit
          state: args_absent, module_arguments: [nullok]        | auth       [success=1 default=ignore] pam_unix.so deny=3
          state: args_absent, module_arguments: [audit]         | auth       [success=1 default=ignore] pam_unix.so nullok deny=3
          """)
  void changesARule(String args, String rule) {
    assertThat(edited(args, SERVICE).lines().toList().get(2)).isEqualTo(rule);
  }

  @Test
  void addsAndRemovesRules() {
    String faillock =
        "new_type: auth, new_control: required, new_module_path: pam_faillock.so,"
            + " module_arguments: preauth";
    String added = edited("state: before, " + faillock, SERVICE);

    assertThat(added.lines().toList().get(2))
        .isEqualTo("auth       required pam_faillock.so preauth");
    assertThat(edited("state: before, " + faillock, added)).isEqualTo(added);
    assertThat(edited("state: after, " + faillock, SERVICE).lines().toList().get(3))
        .isEqualTo("auth       required pam_faillock.so preauth");
    assertThat(edited("state: absent", SERVICE).lines()).hasSize(3);
  }

  private String edited(String args, String text) {
    return new PamdModule()
        .edit(
            service.read(
                "{name: sshd, type: auth, control: '[success=1 default=ignore]', module_path: pam_unix.so, %s}"
                    .formatted(args)),
            text);
  }

  @Test
  void removesAllArgumentsForAnEmptyStringInAnsibleContent() {
    String task =
        "{name: sshd, type: auth, control: '[success=1 default=ignore]', module_path: pam_unix.so, module_arguments: ''}";
    PamdModule module = new PamdModule();

    assertThat(module.edit(ModuleHarness.of(module).inAnsibleContent().read(task), SERVICE))
        .isEqualTo(SERVICE.replace(" nullok deny=3", ""));
    assertThat(module.edit(service.read(task), SERVICE)).isEqualTo(SERVICE);
  }
}
