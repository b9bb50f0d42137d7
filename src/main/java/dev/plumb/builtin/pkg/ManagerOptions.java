package dev.plumb.builtin.pkg;

import dev.plumb.module.Arg;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The arguments of module package that only dnf, yum, zypper or apk have. */
record ManagerOptions(
    @Arg(doc = "With dnf: whether to remove installed packages that conflict.")
        boolean allowerasing,
    @Arg(
            doc =
                "With dnf: whether only the newest version of a package will do. Default: the host's configuration.",
            example = "true")
        Optional<Boolean> best,
    @Arg(doc = "The opposite of best.", example = "true") Optional<Boolean> nobest,
    @Arg(doc = "With dnf and yum: whether to skip packages whose dependencies are broken.")
        boolean skipBroken,
    @Arg(doc = "With dnf and yum, and state latest: whether to install only security updates.")
        boolean security,
    @Arg(doc = "With dnf and yum, and state latest: whether to install only bug fixes.")
        boolean bugfix,
    @Arg(doc = "With dnf and yum: whether to use the cached lists only.") boolean cacheonly,
    @Arg(doc = "With dnf and yum: the configuration file.", example = "/etc/dnf/other.conf")
        Optional<RemotePath> confFile,
    @Arg(
            doc =
                "With dnf and yum: the excludes of the configuration to ignore: all, main or a repository.",
            example = "main")
        Optional<String> disableExcludes,
    @Arg(doc = "With dnf and yum: plugins to use in addition.", example = "versionlock")
        List<String> enablePlugin,
    @Arg(doc = "With dnf and yum: plugins to leave out.", example = "fastestmirror")
        List<String> disablePlugin,
    @Arg(doc = "With dnf and yum: the root directory to install into.", example = "/srv/image")
        Optional<RemotePath> installroot,
    @Arg(doc = "With dnf and yum: the release of the distribution.", example = "'9'")
        Optional<String> releasever,
    @Arg(
            doc =
                "With dnf and yum: whether to verify the certificates of repositories. Default: true.",
            example = "false")
        Optional<Boolean> sslverify,
    @Arg(doc = "Same as sslverify; either can switch it off.", example = "false")
        Optional<Boolean> validateCerts,
    @Arg(
            doc =
                "With dnf and yum: whether missing packages are only downloaded, which is a change in every run.")
        boolean downloadOnly,
    @Arg(doc = "With download_only: the directory for the packages.", example = "/srv/rpms")
        Optional<RemotePath> downloadDir,
    @Arg(
            doc = "With apk: the repositories to use instead of the host's.",
            example = "https://mirror.example.com/alpine/edge/main")
        List<String> repository,
    @Arg(doc = "With apk: whether to keep no lists and downloads.") boolean noCache,
    @Arg(doc = "With apk: whether an upgrade replaces versions that are no longer available.")
        boolean available,
    @Arg(
            doc =
                "With zypper: whether to leave out recommended packages. Default: true in Ansible content.",
            example = "false")
        Optional<Boolean> disableRecommends) {

  /** Returns the options of dnf and yum for every command. */
  List<String> ofDnf() {
    List<String> options = new ArrayList<>();
    confFile.ifPresent(file -> options.add("--config=" + file));
    installroot.ifPresent(root -> options.add("--installroot=" + root));
    releasever
        .filter(text -> !text.isEmpty())
        .ifPresent(release -> options.add("--releasever=" + release));
    disableExcludes
        .filter(text -> !text.isEmpty())
        .ifPresent(which -> options.add("--setopt=disable_excludes=" + which));
    enablePlugin.forEach(name -> options.add("--enableplugin=" + name));
    disablePlugin.forEach(name -> options.add("--disableplugin=" + name));
    best.or(() -> nobest.map(no -> !no))
        .ifPresent(only -> options.add("--setopt=best=" + (only ? "True" : "False")));
    if (cacheonly) {
      options.add("--cacheonly");
    }
    if (!sslverify.orElse(true) || !validateCerts.orElse(true)) {
      options.addAll(List.of("--setopt=sslverify=False", "--setopt=*.sslverify=False"));
    }
    return options;
  }

  /** Returns the options of dnf and yum that select updates. */
  String[] advisories() {
    return Stream.of(security ? "--security" : "", bugfix ? "--bugfix" : "")
        .filter(option -> !option.isEmpty())
        .toArray(String[]::new);
  }

  List<String> ofApk() {
    List<String> options = new ArrayList<>(noCache ? List.of("--no-cache") : List.of());
    repository.forEach(url -> options.add("--repository=" + url));
    if (!repository.isEmpty()) {
      options.add("--repositories-file=/dev/null");
    }
    return options;
  }
}
