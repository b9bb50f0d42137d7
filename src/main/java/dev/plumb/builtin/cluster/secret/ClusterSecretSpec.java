package dev.plumb.builtin.cluster.secret;

import dev.plumb.effect.HostEffect;
import dev.plumb.module.Arg;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import java.util.List;
import java.util.Optional;

record ClusterSecretSpec(
    @Arg(
            doc = "The file, which holds the secret as one line. Its directory must exist.",
            example = "/etc/app/token")
        RemotePath path,
    @Arg(
            doc =
                "The secret (default: the one that most hosts have, or else 64 random hexadecimal"
                    + " digits). An empty string selects the default.",
            example = "correct-horse-battery-staple")
        Optional<Secret> value,
    @Arg(
            doc =
                "All hosts that share the secret, also those that --limit excludes (default: the"
                    + " hosts of the task). A secret is generated only if most of them lack one.",
            example = "[node0]")
        List<String> hosts,
    @Arg(
            doc =
                "Whether all users can read the file, as those of a container that mounts it must."
                    + " Then only the mode of its directory protects it.",
            example = "true",
            defaultValue = "false")
        boolean readable)
    implements StatesEffects {

  ClusterSecretSpec {
    value = value.filter(secret -> !secret.reveal().isEmpty());
    if (value.isPresent() && !SecretFile.isSecret(value.get().reveal())) {
      throw new IllegalArgumentException(
          "must have a \"value\" of at most 1024 printable ASCII characters without spaces");
    }
  }

  String mode() {
    return readable ? "644" : "600";
  }

  @Override
  public void stateEffects(StatedEffects effects) {
    effects.addIf(
        effects.areKnown() && effects.has(change -> change.before().equals("different")),
        HostEffect.Kind.REPLACE,
        "the secret " + path);
  }
}
