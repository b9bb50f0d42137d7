package dev.plumb.builtin.pkg;

import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TextFileModule;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.value.RemotePath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Manages a repository of dnf and yum. */
public final class YumRepositoryModule implements TextFileModule<YumRepositoryModule.Spec> {

  record Spec(
      @Arg(doc = "The id of the repository.", example = "epel") String name,
      @Arg(doc = "Its human-readable name. Required for state present.", example = "EPEL")
          Optional<String> description,
      @Arg(doc = "Whether it exists.", example = "absent", defaultValue = "present") Presence state,
      @Arg(
              doc = "The name of the file in /etc/yum.repos.d. Default: the id.",
              example = "external",
              aliases = "filename")
          Optional<String> file,
      @Arg(doc = "Its URLs.", example = "https://yum.example.com/$releasever/")
          List<String> baseurl,
      @Arg(doc = "The URL of a list of mirrors.", example = "https://example.com/mirrors")
          Optional<String> mirrorlist,
      @Arg(doc = "The URL of a metalink.", example = "https://example.com/metalink")
          Optional<String> metalink,
      @Arg(doc = "Whether it is used.", example = "false") Optional<Boolean> enabled,
      @Arg(doc = "Whether packages need a valid signature.", example = "true")
          Optional<Boolean> gpgcheck,
      @Arg(doc = "Whether the metadata needs a valid signature.", example = "true")
          Optional<Boolean> repoGpgcheck,
      @Arg(doc = "URLs of the signing keys.", example = "https://example.com/key.asc")
          List<String> gpgkey,
      @Arg(doc = "The priority; 99 is the lowest.", example = "10") Optional<Integer> priority,
      @Arg(doc = "Whether an unreachable repository is ignored.", example = "true")
          Optional<Boolean> skipIfUnavailable,
      @Arg(doc = "Whether its packages may replace packages of modules.", example = "true")
          Optional<Boolean> moduleHotfixes,
      @Arg(doc = "Packages to omit.", example = "[kernel*]", aliases = "excludepkgs")
          List<String> exclude,
      @Arg(doc = "The only packages to use.", example = "[nginx*]") List<String> includepkgs,
      @Arg(doc = "Whether to check certificates.", example = "true", aliases = "validate_certs")
          Optional<Boolean> sslverify,
      @Arg(
              doc = "The file with certificates of authorities.",
              example = "/etc/pki/ca.pem",
              aliases = "ca_cert")
          Optional<String> sslcacert,
      @Arg(
              doc = "The client certificate.",
              example = "/etc/pki/client.pem",
              aliases = "client_cert")
          Optional<String> sslclientcert,
      @Arg(
              doc = "The key of the client certificate.",
              example = "/etc/pki/client.key",
              aliases = "client_key")
          Optional<String> sslclientkey,
      Permissions access,
      WriteOptions write,
      FileLabels labels,
      @Arg(
              doc = "The directory of the file. Default: /etc/yum.repos.d.",
              example = "/etc/dnf/repos.d")
          Optional<RemotePath> reposdir,
      YumRepositorySettings settings)
      implements LabelledModule.Labelled, StatesEffects {

    Spec {
      if (name.contains("/") || name.contains("]") || file.orElse("").contains("/")) {
        throw new IllegalArgumentException("must have names without a slash");
      }
      if (state == Presence.PRESENT
          && (description.isEmpty()
              || (baseurl.isEmpty() && mirrorlist.isEmpty() && metalink.isEmpty()))) {
        throw new IllegalArgumentException(
            "must have a \"description\" and one of \"baseurl\", \"mirrorlist\" and \"metalink\"");
      }
    }

    String section() {
      Map<String, Object> lines = new LinkedHashMap<>();
      lines.put("name", description);
      lines.put("baseurl", String.join("\n       ", baseurl));
      lines.put("mirrorlist", mirrorlist);
      lines.put("metalink", metalink);
      lines.put("enabled", enabled);
      lines.put("gpgcheck", gpgcheck);
      lines.put("repo_gpgcheck", repoGpgcheck);
      lines.put("gpgkey", String.join("\n       ", gpgkey));
      lines.put("priority", priority);
      lines.put("skip_if_unavailable", skipIfUnavailable);
      lines.put("module_hotfixes", moduleHotfixes);
      lines.put("exclude", String.join(" ", exclude));
      lines.put("includepkgs", String.join(" ", includepkgs));
      lines.put("sslverify", sslverify);
      lines.put("sslcacert", sslcacert);
      lines.put("sslclientcert", sslclientcert);
      lines.put("sslclientkey", sslclientkey);
      settings.addTo(lines);
      StringBuilder text = new StringBuilder("[" + name + "]\n");
      lines.forEach((key, value) -> {
        Object known = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        if (known != null && !known.equals("")) {
          String word = known instanceof Boolean yes ? (yes ? "1" : "0") : known.toString();
          text.append(key).append(" = ").append(word).append('\n');
        }
      });
      return text.toString();
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "the repository " + name);
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("yum_repository", Spec.class, "Manages a repository of dnf and yum.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public FileOptions options(Spec spec) {
    String file = spec.file().orElse(spec.name()).replaceFirst("[.]repo$", "");
    return new FileOptions(
        spec.reposdir().orElse(RemotePath.of("/etc/yum.repos.d")).child(file + ".repo"),
        spec.access(),
        spec.write(),
        Optional.empty(),
        true,
        true);
  }

  @Override
  public boolean acceptsMissingFile(Spec spec) {
    return spec.state() == Presence.ABSENT;
  }

  @Override
  public String edit(Spec spec, String text) {
    // A section ends before the next one.
    Matcher old =
        Pattern.compile("(?ms)^\\[" + Pattern.quote(spec.name()) + "\\][ \t]*$.*?(?=^\\[|\\z)")
            .matcher(text);
    String section = spec.state() == Presence.PRESENT ? spec.section() : "";
    if (old.find()) {
      boolean last = old.end() == text.length();
      String gap = section.isEmpty() || last ? "" : "\n";
      return text.substring(0, old.start()) + section + gap + text.substring(old.end());
    }
    return section.isEmpty() || text.isEmpty()
        ? text + section
        : text.stripTrailing() + "\n\n" + section;
  }
}
