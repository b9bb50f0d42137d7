package dev.plumb.builtin.pkg;

import dev.plumb.module.Arg;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Arguments of module {@code apt} for what apt-get refuses by default. */
record AptOverrides(
    @Arg(
            doc =
                "Whether apt-get may also downgrade packages, remove essential ones, change held"
                    + " ones, and install ones without a valid signature.")
        boolean force,
    @Arg(doc = "Whether to install packages without a valid signature.")
        boolean allowUnauthenticated,
    @Arg(doc = "Whether to change the version of held packages.") boolean allowChangeHeldPackages,
    @Arg(doc = "Accepted for Ansible compatibility; ignored: plumb always uses apt-get.")
        boolean forceAptGet,
    @Arg(
            doc =
                "The exit status of /usr/sbin/policy-rc.d while packages change, which decides"
                    + " whether they start their services. 101 starts none.",
            example = "101")
        Optional<Integer> policyRcD,
    @Arg(doc = "Whether an installation or upgrade fails if it must remove other packages.")
        boolean failOnAutoremove) {

  static final AptOverrides NONE =
      new AptOverrides(false, false, false, false, Optional.empty(), false);

  /** Returns the options of apt-get for installations and upgrades. */
  List<String> installOptions() {
    List<String> options = options();
    if (failOnAutoremove) {
      options.add("--no-remove");
    }
    return options;
  }

  /** Returns the options of apt-get. */
  List<String> options() {
    List<String> options = new ArrayList<>();
    if (force) {
      options.add("--allow-downgrades");
      options.add("--allow-remove-essential");
    }
    if (force || allowChangeHeldPackages) {
      options.add("--allow-change-held-packages");
    }
    if (force || allowUnauthenticated) {
      options.add("--allow-unauthenticated");
    }
    return options;
  }
}
