package dev.plumb.builtin.xml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.host.files.EditedFile;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.TargetFile;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.Bytes;
import dev.plumb.value.FileMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XmlModuleTest {

  private static final String DECLARATION = "<?xml version='1.0' encoding='UTF-8'?>\n";

  private final ModuleHarness<XmlModule.Spec, EditedFile> xml = ModuleHarness.of(new XmlModule());

  private static EditedFile file(Bytes content) {
    return new EditedFile(
        new TextFile.Present(content),
        new TargetFile(
            new FileEntry.Regular(FileAttributes.ofNewFile(FileMode.of("0644"))),
            new FileEntry.Directory(FileAttributes.ofNewFile(FileMode.of("0755"))),
            Optional.empty()));
  }

  private static EditedFile file(String content) {
    return file(Bytes.utf8(content));
  }

  /** Returns the new content of a file; the old one if the task is in sync. */
  private Bytes edited(String args, Bytes before) {
    return switch (xml.plan("{path: /f, " + args + "}", file(before)).plan()) {
      case Plan.Needed<EditedFile>(var _, EditedFile expected) -> expected.text().content();
      case Plan.InSync<EditedFile> _ -> before;
      case Plan<EditedFile> other -> throw new AssertionError(other);
    };
  }

  private String edited(String args, String before) {
    return edited(args, Bytes.utf8(before)).utf8();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          sets a string                    | xpath: /a/b, value: x                             | <a><b>y</b> <b/></a>          | <a><b>x</b> <b>x</b></a>
          leaves the same text           | xpath: /a/b, value: x                             | <a><b>x</b></a>               | <a><b>x</b></a>
          keeps CDATA with the same text | xpath: /a/b, value: x<                            | <a><b><![CDATA[x<]]></b></a>  | <a><b><![CDATA[x<]]></b></a>
          creates elements               | xpath: /a/b/c, value: x                           | <a/>                          | <a><b><c>x</c></b></a>
          creates without a value        | xpath: /a/b                                       | <a/>                          | <a><b/></a>
          creates what conditions name   | xpath: "/a/b[@c='1' and d='2']"                   | <a><b c="0"/></a>             | <a><b c="0"/><b c="1"><d>2</d></b></a>
          does not create twice          | xpath: "/a/b[@c='1' and d='2']"                   | <a><b c="1"><d>2</d></b></a>  | <a><b c="1"><d>2</d></b></a>
          creates an element with a string | xpath: "/a/b/text()='2'"                          | <a><b>1</b></a>               | <a><b>1</b><b>2</b></a>
          sets an attribute              | xpath: /a, attribute: y, value: "<&\\">"          | <a z="2" b=""/>               | <a z="2" b="" y="&lt;&amp;&quot;&gt;"/>
          sets an attribute by its path  | xpath: /a/@z, value: 1                            | <a z="2" b=""/>               | <a z="1" b=""/>
          creates an attribute           | xpath: /a/@c                                      | <a z="2"/>                    | <a z="2" c=""/>
          removes elements               | xpath: /a/b, state: absent                        | <a> <b/> <c/> <b>x</b>t</a>   | <a> <c/> t</a>
          removes an attribute           | xpath: /a/@z, state: absent                       | <a z="2" b=""/>               | <a b=""/>
          removes nothing                | xpath: /a/c, state: absent                        | <a> <b/> </a>                 | <a> <b/> </a>
          replaces children              | xpath: /a, set_children: [b, {c: x}]              | <a><b/><d/></a>               | <a><b/><c>x</c></a>
          keeps the same children        | xpath: /a, set_children: [b, {c: x}]              | <a> <b/> <c>x</c> </a>        | <a> <b/> <c>x</c> </a>
          removes all children           | xpath: /a, set_children: []                       | <a><b/></a>                   | <a/>
          sets attributes and children   | xpath: /a, set_children: [{b: {z: 1, c: 2, _: [d]}}]| <a/>                        | <a><b z="1" c="2"><d/></b></a>
          reads children as XML          | xpath: /a, set_children: ["<b z='1'>x</b>"], input_type: xml| <a/>                | <a><b z="1">x</b></a>
          uses prefixes                  | xpath: /n:a/n:b, value: x, namespaces: {n: u}     | <a xmlns="u"><b/></a>         | <a xmlns="u"><b>x</b></a>
          creates in a default namespace | xpath: /n:a/n:b, value: x, namespaces: {n: u}     | <a xmlns="u"/>                | <a xmlns="u"><b>x</b></a>
          creates in another namespace   | xpath: /a/n:b, namespaces: {n: u}                 | <a/>                          | <a><n:b xmlns:n="u"/></a>
          uses the prefix of the file    | xpath: /a, attribute: n:b, value: x, namespaces: {n: u}| <a xmlns:p="u"/>         | <a xmlns:p="u" p:b="x"/>
          """)
  void edits(String name, String args, String before, String after) {
    assertThat(edited(args, DECLARATION + before)).isEqualTo(DECLARATION + after);
  }

  @Test
  void addsChildrenInEveryRun() {
    Map.of(
            "xpath: /a", "<c/> <d/><b/>",
            "xpath: /a/d, insertbefore: true", "<c/> <b/><d/>",
            "xpath: /a/c, insertafter: true", "<c/> <b/><d/>")
        .forEach((where, children) -> {
          String args = "add_children: [b], " + where;
          XmlModule.Spec text = xml.read("{xmlstring: '<a><c/> <d/></a>', %s}".formatted(args));

          assertThat(xml.plan("{path: /f, " + args + "}", file("<a><c/> <d/></a>")).plan())
              .isInstanceOf(Plan.Action.class);
          assertThat(xml.module().result(text, file("<a><c/> <d/></a>"), List.of()))
              .hasToString("{xmlstring=%s<a>%s</a>}".formatted(DECLARATION, children));
        });
  }

  @Test
  void keepsEverythingElse() {
    String before =
        """
        <?xml version="1.0" standalone="yes"?>
        <!-- License -->
        <!DOCTYPE a PUBLIC "-//x//y" "http://nowhere.invalid/x.dtd" [<!ENTITY e SYSTEM "file:///etc/passwd">]>
        <a   z='1&#10;' b="&lt;">
          <!-- é --><b>old</b>
          <c/>  <d>&e; &amp; <![CDATA[<]]></d>
        </a>
        <?end?>
        """;

    assertThat(edited("xpath: /a/b, value: new", before))
        .isEqualTo(
            """
            <?xml version='1.0' encoding='UTF-8' standalone='yes'?>
            <!-- License -->
            <!DOCTYPE a PUBLIC "-//x//y" "http://nowhere.invalid/x.dtd" [<!ENTITY e SYSTEM "file:///etc/passwd">]>
            <a z="1&#10;" b="&lt;">
              <!-- é --><b>new</b>
              <c/>  <d>&e; &amp; <![CDATA[<]]></d>
            </a>
            <?end?>\
            """);
    assertThat(edited("xpath: /a/b, value: old", before)).isEqualTo(before);
  }

  @Test
  void keepsEncodingAndLineEnds() {
    Bytes before =
        Bytes.of(
            "<?xml version='1.0' encoding='ISO-8859-1'?>\r\n<a>é\r\n<b/></a>"
                .getBytes(StandardCharsets.ISO_8859_1));

    assertThat(
            new String(
                edited("xpath: /a/b, value: ü€", before).toArray(), StandardCharsets.ISO_8859_1))
        .isEqualTo("<?xml version='1.0' encoding='ISO-8859-1'?>\r\n<a>é\r\n<b>ü&#8364;</b></a>");
  }

  @Test
  void indents() {
    assertThat(edited("pretty_print: true", "<a>\n <b/>\n <c>t<d/> </c> <d> <e/> </d></a>"))
        .isEqualTo(
            DECLARATION
                + """
                <a>
                  <b/>
                  <c>t<d/> </c>
                  <d>
                    <e/>
                  </d>
                </a>
                """);
  }

  @Test
  void returnsWhatItReads() {
    EditedFile found = file("<a xmlns:n='u'><b x='1'>t</b><n:b y='2'/></a>");

    assertThat(result("xpath: //b, count: true", found)).isEqualTo("{count=1}");
    assertThat(result("xpath: '/a/*|//@x', print_match: true", found))
        .isEqualTo("{count=3, matches=[/a/b, /a/b/@x, /a/n:b]}");
    assertThat(result("xpath: '/a/*', content: text", found))
        .isEqualTo("{count=2, matches=[{b: t}, {{u}b: null}]}");
    assertThat(result("xpath: '/a/*', content: attribute", found))
        .isEqualTo("{count=2, matches=[{b: {x: 1}}, {{u}b: {y: 2}}]}");
  }

  private String result(String args, EditedFile found) {
    XmlModule.Spec spec = xml.read("{path: /f, " + args + "}");
    xml.plan(spec, found).isInSync();
    return xml.module().result(spec, found, List.of()).toString();
  }

  @Test
  void editsTexts() {
    XmlModule.Spec spec = xml.read("{xmlstring: '<a/>', xpath: /a, value: x}");

    xml.plan(spec, file("<a/>")).isInSync();
    assertThat(xml.module().result(spec, file("<a/>"), List.of()))
        .hasToString("{xmlstring=" + DECLARATION + "<a>x</a>}");
  }

  @Nested
  class Blocked {

    private void isBlocked(String args, String content, String detail) {
      xml.plan("{path: /f, " + args + "}", file(content))
          .isBlocked("XML not usable")
          .withDetail(detail)
          .fixableByEarlierTask();
    }

    @Test
    void byAFileThatIsNotXml() {
      isBlocked(
          "xpath: /a, value: x", "text", "/f: line 1, column 1: Content is not allowed in prolog.");
    }

    @Test
    void byAPathThatCannotBeCreated() {
      isBlocked(
          "xpath: /c/d, value: x",
          "<a/>",
          "/f: Nothing matches /c/d, and it cannot be created: the root element is <a>.");
      isBlocked(
          "xpath: '/a/b[2]', value: x",
          "<a/>",
          "/f: Nothing matches /a/b[2], and it cannot be created: plumb can create only /a/b,"
              + " /a/b[@c='1' and d='2'], /a/@c and the like.");
    }

    @Test
    void byNothingToRead() {
      isBlocked("xpath: /a/b, content: text", "<a/>", "/f: /a/b selects no element.");
    }

    @Test
    void byARootToRemove() {
      isBlocked(
          "xpath: /a, state: absent",
          "<a/>",
          "/f: /a cannot be removed, only attributes and elements below the root element.");
    }

    @Test
    void byTooManyEntities() {
      String entities = "<!ENTITY a 'x'>";
      for (char c = 'b'; c < 'h'; c++) {
        entities += "<!ENTITY %c '%s'>".formatted(c, ("&" + (char) (c - 1) + ";").repeat(20));
      }
      assertThat(
              xml.plan(
                      "{path: /f, xpath: /a, value: x}",
                      file("<!DOCTYPE a [%s]><a z='&g;'/>".formatted(entities)))
                  .isBlocked("XML not usable")
                  .reason()
                  .detail())
          .contains("entityExpansionLimit");
    }

    @Test
    void byAMissingFile() {
      xml.plan(
              "{path: /f, xpath: /a, value: x}",
              new EditedFile(
                  new TextFile.Missing(),
                  new TargetFile(
                      new FileEntry.Missing(), new FileEntry.Missing(), Optional.empty())))
          .isBlocked("File does not exist")
          .fixableByEarlierTask();
    }
  }

  @Test
  void rejectsArgumentsThatDoNotFit() {
    String module = "Invalid arguments: The module xml ";
    xml.rejects("{xpath: /a}", module + "must have either \"path\" or \"xmlstring\".");
    xml.rejects(
        "{path: /f, xpath: '/a[', value: x}",
        module
            + "must have a valid XPath expression, but \"/a[\" is not: A location path was expected, but the end of the XPath expression was found instead.");
    xml.rejects(
        "{path: /f, xpath: /a, attribute: b, state: absent, value: x}",
        module
            + "takes no \"attribute\" with the state absent: to remove an attribute, end \"xpath\" with /@b.");
  }
}
