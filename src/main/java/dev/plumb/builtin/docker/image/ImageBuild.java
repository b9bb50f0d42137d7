package dev.plumb.builtin.docker.image;

import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.TextDecoder;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The build of an image: the argument {@code build} of module {@code docker_image}. */
record ImageBuild(
    @Arg(
            doc =
                "The context: a directory on the control machine, searched like files of copy."
                    + " Files in its .dockerignore are excluded. Of the permissions, only the"
                    + " executable bit is kept. In Ansible content, a directory on the host.",
            example = "app",
            ignoreFile = ".dockerignore",
            ansibleOnHost = true)
        Optional<FileTree> path,
    @Arg(
            doc = "The Dockerfile in the context, used as it is.",
            example = "Dockerfile.prod",
            defaultValue = "Dockerfile")
        String dockerfile,
    @Arg(
            doc =
                "A FreeMarker template that renders to the Dockerfile. Without \"path\", the"
                    + " Dockerfile is the whole context.",
            example = "app/Dockerfile.ftl",
            from = Arg.Source.TEMPLATE)
        Optional<Content> template,
    @Arg(
            doc =
                "Build arguments. docker reads them from its environment, and they are not shown."
                    + " But docker records arguments of the last stage in the image's history: use"
                    + " secrets only in an earlier stage.",
            example = "{VERSION: '1.2'}")
        Map<String, String> args,
    @Arg(doc = "The stage to build. Default: the last one.", example = "production")
        Optional<String> target,
    @Arg(doc = "The network of RUN instructions.", example = "host") Optional<String> network,
    @Arg(doc = "Labels of the image.", example = "{team: storage}") Map<String, String> labels,
    @Arg(doc = "Whether to build without docker's cache, when a build is needed.") boolean nocache,
    @Arg(doc = "Whether to pull newer base images first, when a build is needed.") boolean pull,
    @Arg(doc = "The platform to build for.", example = "linux/arm64") Optional<String> platform,
    @Arg(doc = "Additional lines of /etc/hosts during the build.", example = "{db: 192.0.2.2}")
        Map<String, String> etcHosts,
    @Arg(doc = "The size of /dev/shm during the build.", example = "128m") Optional<String> shmSize,
    Language language) {

  /** Variables with a meaning for docker itself or for the dynamic linker. */
  private static final String RESERVED = "PATH|HOME|DOCKER_.*|BUILDKIT_.*|LD_.*";

  ImageBuild {
    if (path.isEmpty() && template.isEmpty()) {
      throw new IllegalArgumentException("must have \"path\" or \"template\"");
    }
    checkNames(args.keySet());
  }

  /** Throws IllegalArgumentException if docker cannot read an argument from its environment. */
  static void checkNames(Set<String> args) {
    for (String name : args) {
      if (!name.matches("[A-Za-z_]\\w*") || name.matches(RESERVED)) {
        throw new IllegalArgumentException(
            "cannot have a build argument named \"%s\": build arguments are passed in docker's environment, where this name is invalid or reserved"
                .formatted(name));
      }
    }
  }

  /** Returns the context if it is on the host, which then builds the image by itself. */
  Optional<String> hostDirectory() {
    return path.filter(_ -> AnsibleRule.BUILD_CONTEXT_ON_HOST.appliesTo(language))
        .map(FileTree::name);
  }

  /** Returns the options of {@code docker build} for the environment of the build. */
  List<String> environmentOptions() {
    List<String> words = new ArrayList<>();
    platform.ifPresent(name -> words.add("--platform=" + name));
    new TreeMap<>(etcHosts)
        .forEach((host, address) -> words.add("--add-host=" + host + ":" + address));
    shmSize.ifPresent(size -> words.add("--shm-size=" + size));
    return words;
  }

  /** Returns the name of the Dockerfile in the archive. */
  String dockerfileName() {
    return template.isPresent() ? "Dockerfile" : dockerfile.replaceFirst("^(\\./)+", "");
  }

  /**
   * Returns the Dockerfile's text.
   *
   * @throws IllegalArgumentException if the file is missing
   */
  Bytes dockerfileContent() {
    if (template.isPresent()) {
      return inline(template.get());
    }
    return path.orElseThrow().entries().stream()
        .filter(entry -> entry.path().equals(dockerfileName()))
        .filter(FileTree.Entry.File.class::isInstance)
        .map(entry -> inline(((FileTree.Entry.File) entry).content()))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "must have a Dockerfile, but there is no file \"%s\" in %s, or its .dockerignore excludes it"
                    .formatted(dockerfileName(), path.get())));
  }

  /**
   * @throws IllegalArgumentException if the file is missing or no text
   */
  String dockerfileText() {
    try {
      return TextDecoder.decode(dockerfileContent().toArray());
    } catch (TextDecoder.NotTextException e) {
      throw new IllegalArgumentException(
          "must have a Dockerfile that is text, but \"%s\" %s"
              .formatted(dockerfileName(), e.getMessage().replaceFirst("\\.$", "")),
          e);
    }
  }

  private static Bytes inline(Content content) {
    return switch (content) {
      case Content.Inline(Bytes bytes) -> bytes;
      case Content.LocalFile file ->
          throw new IllegalArgumentException(
              "must have a Dockerfile of less than 64 KiB that is at most one directory deep in the"
                  + " context, but was given "
                  + file);
    };
  }

  /** Returns the context without the Dockerfile. */
  FileTree context() {
    return path.map(tree ->
            new FileTree(
                tree.name(),
                tree.entries().stream()
                    .filter(entry -> !entry.path().equals(dockerfileName()))
                    .toList()))
        .orElse(new FileTree("(empty)", List.of()));
  }

  /**
   * Returns the archive to send. The Dockerfile comes last: docker does not notice a truncated
   * stream, but builds nothing without a Dockerfile.
   */
  FileTree archive() {
    FileTree context = context();
    List<FileTree.Entry> entries = new ArrayList<>(context.entries());
    entries.add(
        new FileTree.Entry.File(dockerfileName(), new Content.Inline(dockerfileContent()), false));
    return new FileTree(context.name(), entries);
  }
}
