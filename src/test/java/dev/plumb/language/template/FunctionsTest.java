package dev.plumb.language.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.json.JsonWriter;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.language.template.function.BuiltInPage;
import dev.plumb.language.template.function.ExpressionFunction;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import dev.plumb.yaml.YamlWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FunctionsTest {

  private static final Path DOC = Path.of("docs/reference/functions.md");

  private static final Scope NO_VARIABLES =
      new Scope() {
        @Override
        public Optional<Value> lookup(String name) {
          return Optional.empty();
        }

        @Override
        public Set<String> names() {
          return Set.of();
        }
      };

  private static final ControllerAccess OUTSIDE =
      new ControllerAccess() {
        @Override
        public Optional<String> env(String name) {
          return name.equals("HOME") ? Optional.of("/root") : Optional.empty();
        }

        @Override
        public String file(String path, String folder) {
          return path + " in " + folder + "\n\n";
        }

        @Override
        public Optional<String> find(String path, List<String> folders) {
          return Optional.of(folders.getFirst() + "/" + path);
        }

        @Override
        public List<String> matching(String pattern, List<String> folders) {
          return List.of(folders.getFirst() + "/" + pattern);
        }

        @Override
        public String realPath(String path, String folder) {
          return Path.of(folder).resolve(path).normalize().toString();
        }

        @Override
        public String output(String command, String folder) {
          return command + " in " + folder + "\n";
        }

        @Override
        public String password(String path, String folder, int length, VaryingValues varying) {
          return "x".repeat(length);
        }
      };

  private static Value evaluate(String expression) {
    Value.Text written = new Value.Text(expression, true, Place.NONE);
    return new Templates(OUTSIDE).evaluate(written, NO_VARIABLES);
  }

  static Stream<ExpressionFunction> functions() {
    return Functions.all().stream();
  }

  @ParameterizedTest
  @MethodSource("functions")
  void returnsWhatTheExampleStates(ExpressionFunction function) {
    Value result = evaluate(function.example());
    if (!function.result().isEmpty()) {
      assertThat(JsonWriter.write(result)).isEqualTo(function.result());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          env('HOME')                                   | /root
          file('files/motd')                            | files/motd in .
          password('p')?length                          | 20
          pipe('pwd')                                   | pwd in .
          template('a.ftl')?trim                        | a.ftl in .
          bool('True')                                  | true
          bool('x', false)                              | false
          bool(1)                                       | true
          int('3.9')                                    | 3
          int(-3.9)                                     | -3
          int('x', 7)                                   | 7
          int(true)                                     | 1
          float(' 2.50 ')                               | 2.50
          truthy('no')                                  | true
          truthy({})                                    | false
          length('käse')                                | 4
          contains({'a': 1}, 'a')                       | true
          contains('abc', 'bc')                         | true
          contains([1], '2')                            | false
          flatten([1, [2, [3]]], 1)                     | [1, 2, [3]]
          sum([{'n': 1}, {'n': 2.5}], 'n')              | 3.5
          subelements([{'n': 1}], 'keys', true)         | []
          basename('/a/')                               | ''
          dirname('/a')                                 | /
          dirname('//a//b')                             | //a
          splitext('/a.b/.profile')                     | [/a.b/.profile, ]
          indent('a\\n\\nb', 2, true)?replace('\\n', '/')   | '  a//  b'
          comment('a\\n\\nb', 'cblock')?replace('\\n', '/') | /*/ */ * a/ */ * b/ */ */
          format('%5.1f%%-%x-%-4s-', 2.25, 255, 'a')    | '  2.2%-ff-a   -'
          human_readable(5)                             | 5.00 Bytes
          fileglob(['a', ['b']])                        | [./files/a, ./files/b]
          first_found('a', 'vars')                      | ./vars/a
          type_debug(1.5)                               | float
          type_debug({})                                | dict
          type_debug('1')                               | str
          strftime('%d.%m.%y %I:%M %p, %A %j%%', '0', true) | '01.01.70 12:00 AM, Thursday 001%'
          strftime('%Y', to_datetime('1999-12-31 00:00:00'), true) | 1999
          to_datetime('31 Dec 1999', '%d %b %Y') - to_datetime('1999-12-30 12:00:00') | 43200
          password_hash('käse und brot', 'sha256', 'aaaaaaaaaaaaaaaa', 1000) | $5$rounds=1000$aaaaaaaaaaaaaaaa$geNqH.NF/iJsErptg8sHdjdW.7PxPmOHykJno/oDKE7
          human_to_bytes('1.5 MB')                      | 1572864
          to_nice_yaml('a: b')?trim                     | '''a: b'''
          to_nice_yaml('1234e56')?trim                  | '''1234e56'''
          to_nice_yaml('08')?trim                       | '''08'''
          to_nice_yaml('-.5')?trim                      | '''-.5'''
          to_nice_yaml('=')?trim                        | '''='''
          to_nice_yaml('1.2.3')?trim                    | 1.2.3
          to_nice_yaml(2.5)?trim                        | 2.5
          to_nice_yaml({'80': 12345678901234567890})?trim | '''80'': 12345678901234567890'
          """)
  void evaluatesTo(String expression, String result) {
    assertThat(evaluate(expression)).hasToString(result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          env('NOPE')               | The function "env" failed. The environment variable "NOPE" is not set. Set it, or give a default:?    env('NOPE', '')
          hash()                    | The function "hash" failed. It requires 1 to 2 arguments, but was called with 0. Usage:?    hash(text, algorithm = 'sha256')
          hash('a', 'crc')          | The function "hash" failed. The algorithm must be md5, sha1, sha224, sha256, sha384, sha512 or one of sha3, but was "crc".
          cidr_host('10.0.0.0/30', 4) | The function "cidr_host" failed. The network 10.0.0.0/30 has 4 addresses, so 4 is out of range.
          cidr_network('example.org/8') | The function "cidr_network" failed. "example.org/8" is not a network such as "10.0.0.0/8" or "fd00::/64".
          cidr_next('255.255.255.0/24') | The function "cidr_next" failed. There is no network after 255.255.255.0/24.
          from_json('{')            | The function "from_json" failed. The text is not one JSON value.
          mandatory('', 'Say where.') | The function "mandatory" failed. Say where.
          version('1', 'like', '2') | The function "version" failed. The operator must be <, <=, ==, !=, >=, > or lt, le, eq, ne, ge, gt, but was "like".
          regex_search('a', '(')    | The function "regex_search" failed. "(" is not a regular expression: unclosed group.
          combine({}, 5)            | The function "combine" failed. The argument must be a mapping, but was a number.
          password_hash('x')        | The function "password_hash" failed. It requires a salt: with a random one, the hash would differ in each run, which would change the host again. For example:?    password_hash(password, 'sha512', hash(inventory_hostname + 'root')[0..<16])
          password_hash('x', 'md5', 'a') | The function "password_hash" failed. The algorithm must be sha512 or sha256, but was "md5".
          password_hash('x', 'sha512', 'ä') | The function "password_hash" failed. The salt must have 1 to 16 letters, digits, dots and slashes, but was "ä".
          strftime('%Y')            | The function "strftime" failed. It requires the seconds since 1970. For the current time of the host, write:?    strftime('%Y', ansible_date_time.epoch)
          strftime('%Q', 0)         | The function "strftime" failed. The format has the unknown directive %Q. For a percent sign, write %%.
          strftime('%Y', 'x')       | The function "strftime" failed. "x" is not a number of seconds.
          to_datetime('1999')       | The function "to_datetime" failed. "1999" does not have the format "%Y-%m-%d %H:%M:%S".
          cidr_hots('10.0.0.0/8', 1) | There is no variable "cidr_hots".?Did you mean "cidr_host"?
          """)
  void reportsInvalidCalls(String expression, String detail) {
    BadInputException thrown =
        catchThrowableOfType(BadInputException.class, () -> evaluate(expression));
    assertThat(thrown).isNotNull();
    assertThat(thrown.diagnostics().getFirst().detail().replace('\n', '?')).isEqualTo(detail);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{a: [], b: {}, c: ~, d: [[1, [2]], {x: {y: z}, w: 1}], e: 'a: b', f: \"tab\\tnew\\n"
            + "line\"}",
        "['- x', '#', 'true', '1.5', 'null', ' lead', 'trail ', 'ä', '~', '@', '%a', '*x', '!t']",
        "plain text"
      })
  void writesYamlThatRoundTrips(String yaml) {
    Diagnostics problems = new Diagnostics();
    Value value = YamlReader.read(new SourceText("", yaml), problems).orElseThrow();
    Value again =
        YamlReader.read(new SourceText("", YamlWriter.write(value)), problems).orElseThrow();
    assertThat(problems.all()).isEmpty();
    assertThat(again).isEqualTo(value);
  }

  @Test
  void isDocumented() throws IOException {
    String doc =
        Functions.all().stream()
            .map(f ->
                "## `%s`\n\n%s\n\n    %s%s\n"
                    .formatted(
                        f.signature(),
                        f.doc(),
                        f.example(),
                        f.result().isEmpty() ? "" : "\n    → " + f.result()))
            .collect(
                Collectors.joining(
                    "\n",
                    "# Functions in expressions\n\n"
                        + "The functions that plumb adds to FreeMarker's built-ins. They are"
                        + " available in every expression: in `${...}`, in `when` and in\n"
                        + "template files. A variable of the same name hides a function.\n\n"
                        + "<!-- Generated from the declarations of the functions. -->\n\n",
                    builtInsSection()));
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(DOC, doc);
    }
    assertThat(Files.readString(DOC)).isEqualTo(doc);
  }

  private static String builtInsSection() {
    return BuiltInPage.all().stream()
        .map(page ->
            "| `%s` | %s | `%s` → `%s` |\n"
                .formatted(page.signature(), page.doc(), page.example(), page.result()))
        .collect(
            Collectors.joining(
                "",
                """

                ## Common built-ins

                A built-in of FreeMarker follows its value.

                | built-in | meaning | example |
                | --- | --- | --- |
                """,
                ""));
  }

  static List<BuiltInPage> builtIns() {
    return BuiltInPage.all();
  }

  @ParameterizedTest
  @MethodSource("builtIns")
  void returnsWhatTheExampleOfABuiltInStates(BuiltInPage page) {
    assertThat(page.example()).contains("?" + page.name());
    assertThat(JsonWriter.write(evaluate(page.example()))).isEqualTo(page.result());
  }
}
