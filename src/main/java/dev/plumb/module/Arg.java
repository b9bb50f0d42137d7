package dev.plumb.module;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes one component of a spec record: an argument of the module.
 *
 * <p>The argument's name is the component's in snake_case. It is required unless its type is {@code
 * Optional}, {@code List} or {@code Map}, or it has a {@link #defaultValue}. Reading,
 * unknown-argument errors, {@code plumb doc} and the completeness test all come from here.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Arg {

  /** One or two sentences for {@code plumb doc}. */
  String doc();

  /** A value as written in a playbook. A {@code boolean} needs none: it is the other one. */
  String example() default "";

  /** Other names that Ansible takes for it. */
  String[] aliases() default {};

  /** The value when it is absent, as written in a playbook. A {@code boolean} is then false. */
  String defaultValue() default "";

  /** The value when Ansible content lacks it, if Ansible's default is another than plumb's. */
  String ansibleDefault() default "";

  /**
   * The argument whose value this one takes when a task sets only that one; outside Ansible
   * content, only if that is false.
   */
  String ansibleDefaultFrom() default "";

  /** Whether the variable of the same name is the value when the argument is absent. */
  boolean orVariable() default false;

  /**
   * For a path on the host: the argument whose directory it starts in. Outside Ansible content, a
   * relative path beside that argument is an error.
   */
  String ansibleRelativeTo() default "";

  /**
   * For a directory of the control machine: whether it is on the host in Ansible content. The
   * module then gets its path, without entries.
   */
  boolean ansibleOnHost() default false;

  /** Whether it receives the module's value when that is a plain text: {@code command: uptime}. */
  boolean freeForm() default false;

  /** Whether it receives all keys of no other argument: {@code set_fact}. */
  boolean rest() default false;

  /**
   * For components of type {@code Content} and {@code FileSource}: what the text in the playbook
   * is.
   */
  Source from() default Source.TEXT;

  /**
   * For components of type {@code FileSource}: the argument that, when true, makes the text a path
   * on the host itself, usually {@code remote_src}. One with a {@code !} does so when false; a
   * space separates several. {@code name=word} does so when an enum has that value.
   */
  String onHostWhen() default "";

  /**
   * For components of type {@code FileSource}: the argument that keeps encrypted files as they are,
   * in the words of {@link #onHostWhen}.
   */
  String asStoredWhen() default "";

  /**
   * For components of type {@code FileTree}: the file in the directory that lists, in the words of
   * {@code .dockerignore}, what of it to leave out.
   */
  String ignoreFile() default "";

  /** For a path on the host: words that stand for themselves and are not made absolute. */
  String[] keywords() default {};

  /** Where a {@code Content} comes from, or what a text names. */
  enum Source {
    /** The text itself is the content. */
    TEXT,
    /** The text names a file: beside the playbook, or in the role's {@code files}. */
    FILE,
    /** The first word names a file like {@link #FILE}; the other words are its arguments. */
    PROGRAM,
    /** The text names a template: beside the playbook, or in the role's {@code templates}. */
    TEMPLATE,
    /**
     * A text is a path on the host that may stay relative: only {@code ~} and $HOME are expanded.
     */
    HOST_PATH
  }

  /** An argument that is described at run time. */
  @SuppressWarnings({"BadAnnotationImplementation", "ClassExplicitlyAnnotation"})
  record Literal(String doc, String example, String defaultValue) implements Arg {
    @Override
    public String[] aliases() {
      return new String[0];
    }

    @Override
    public String ansibleDefault() {
      return "";
    }

    @Override
    public String ansibleDefaultFrom() {
      return "";
    }

    @Override
    public boolean ansibleOnHost() {
      return false;
    }

    @Override
    public String ansibleRelativeTo() {
      return "";
    }

    @Override
    public String[] keywords() {
      return new String[0];
    }

    @Override
    public boolean orVariable() {
      return false;
    }

    @Override
    public boolean freeForm() {
      return false;
    }

    @Override
    public boolean rest() {
      return false;
    }

    @Override
    public Source from() {
      return Source.TEXT;
    }

    @Override
    public String onHostWhen() {
      return "";
    }

    @Override
    public String asStoredWhen() {
      return "";
    }

    @Override
    public String ignoreFile() {
      return "";
    }

    @Override
    public Class<Arg> annotationType() {
      return Arg.class;
    }
  }
}
