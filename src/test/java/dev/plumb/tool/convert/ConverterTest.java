package dev.plumb.tool.convert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ModuleRegistry;
import dev.plumb.project.catalog.Modules;
import dev.plumb.tool.convert.Finding.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConverterTest {

  @TempDir private Path folder;

  private Converter convert() throws IOException {
    Converter converter = new Converter(new ModuleRegistry(Modules.all()));
    converter.convert(folder);
    return converter;
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  @Test
  void changesOnlyExpressions() throws IOException {
    write(
        "roles/web/defaults/main.yml",
        "web_enabled: true # may be off\nweb_port: 80\nweb_names: [a]\n");
    write(
        "roles/web/tasks/main.yml",
        """
        ---
        # Installs the server.
        - name: 'install {{ web_package | default("nginx") }}'
          apt: name={{ web_package | default('nginx') }} state=present
          when: web_enabled and ansible_os_family == "Debian"   # only there

        - name: configure
          template:
            src: web.conf.j2
            dest: "/etc/{{ web_names | join('-') }}.conf"
            mode: "0644"
          when:
            - web_names | length > 0
            - not web_disabled | default(false) | bool
          notify: restart

        - debug: {msg: "{{ web_port }}", verbosity: 1}
        - shell: |
            echo {{ web_port }}
            exit 0
          changed_when: "'x' in r.stdout"
        """);
    write("roles/web/templates/web.conf.j2", "port={{ web_port }}\n");
    write("roles/web/vars/secret.yml", "$ANSIBLE_VAULT;1.1;AES256\n00\n");

    Converter converter = convert();

    assertThat(converter.converted().get(Path.of("roles/web/tasks/main.yml")))
        .isEqualTo(
            """
            ---
            # Installs the server.
            - name: 'install ${(web_package!"nginx")}'
              apt: name=${(web_package!'nginx')} state=present
              when: web_enabled && ansible_os_family == 'Debian'   # only there

            - name: configure
              template:
                src: web.conf.ftl
                dest: "/etc/${web_names?join('-')}.conf"
                mode: "0644"
              when:
                - length(web_names) > 0
                - "!bool((web_disabled!false), false)"
              notify: restart

            - debug: {msg: "${web_port}", verbosity: 1}
            - shell: |
                echo ${web_port}
                exit 0
              changed_when: "contains(r.stdout, 'x')"
            """);
    assertThat(converter.converted().get(Path.of("roles/web/templates/web.conf.ftl")))
        .isEqualTo("port=${web_port}\n");
    assertThat(converter.copied()).containsExactly(Path.of("roles/web/vars/secret.yml"));
    assertThat(converter.findings()).noneMatch(f -> f.verdict() == Verdict.NEEDS_YOU);
  }

  @Test
  void failsAtAConditionThatNeedsAPerson() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          roles:
            - role: web
              when: 2 ** x
          tasks:
            - block:
                - debug: {msg: hello}
              when: 2 ** x
            - include_tasks: other.yml
              when: 2 ** x
        """);

    Converter converter = convert();

    assertThat(converter.converted().get(Path.of("site.yml")))
        .isEqualTo(
            """
            - hosts: all
              roles:
                - role: web
                  # needs you: FreeMarker has no powers. Write the product.
                  # when: 2 ** x
                  when: "mandatory('', 'Not translated by plumb convert: FreeMarker has no powers. Write the product.')"
              tasks:
                - block:
                    - debug: {msg: hello}
                  # needs you: FreeMarker has no powers. Write the product.
                  # when: 2 ** x
                  when: "mandatory('', 'Not translated by plumb convert: FreeMarker has no powers. Write the product.')"
                # needs you: FreeMarker has no powers. Write the product.
                # - include_tasks: other.yml
                #   when: 2 ** x
                - fail: {msg: "Not translated by plumb convert: FreeMarker has no powers. Write the product."}
                  ignore_errors: false
            """);
  }

  @Test
  void leavesOutContextsOfSelinux() throws IOException {
    write(
        "tasks/main.yml",
        """
        - openssh_keypair:
            path: /srv/data
            setype: mysqld_db_t # for the server
            type: rsa
          loop:
            - setype: a
              b: "{{ c }}"
        - openssh_keypair: {path: /srv/data, setype: mysqld_db_t}
        - file: {path: /srv/data, setype: mysqld_db_t}
        """);

    Converter converter = convert();

    assertThat(converter.converted().get(Path.of("tasks/main.yml")))
        .isEqualTo(
            """
            - openssh_keypair:
                path: /srv/data
                # plumb sets no SELinux context here:
                # setype: mysqld_db_t # for the server
                type: rsa
              loop:
                - setype: a
                  b: "${c}"
            # needs you: The module "openssh_keypair" has no argument "setype". Did you mean "type"?
            # - openssh_keypair: {path: /srv/data, setype: mysqld_db_t}
            - fail: {msg: "Not translated by plumb convert: The module openssh_keypair has no argument setype. Did you mean type?"}
              ignore_errors: false
            - file: {path: /srv/data, setype: mysqld_db_t}
            """);
    assertThat(converter.findings())
        .filteredOn(finding -> finding.subject() == Finding.Subject.TASK)
        .extracting(Finding::verdict)
        .containsExactly(Verdict.CHECKED, Verdict.MISSING, Verdict.EXACT);
  }

  @Test
  void translatesComputedNamesOfFacts() throws IOException {
    write(
        "tasks/main.yml",
        """
        - set_fact:
            "{{ item.key }}": "{{ item.value }}"
            '{{ 2 ** x }}': 1
        - set_fact:
            "a_{{ item.key }}": "{{ item.value }}"
        """);

    assertThat(convert().converted().get(Path.of("tasks/main.yml")))
        .isEqualTo(
            """
            # needs you: FreeMarker has no powers. Write the product.
            # - set_fact:
            #     "{{ item.key }}": "{{ item.value }}"
            #     '{{ 2 ** x }}': 1
            - fail: {msg: "Not translated by plumb convert: FreeMarker has no powers. Write the product."}
              ignore_errors: false
            - set_fact:
                "a_${item.key}": "${item.value}"
            """);
  }

  @Test
  void readsFactsWherePlumbHasThem() throws IOException {
    write(
        "tasks/main.yml",
        """
        - service_facts:
        - debug: {msg: hello}
          when: '"ssh.service" in services and getent_passwd.root is defined'
        """);

    assertThat(convert().converted().get(Path.of("tasks/main.yml")))
        .endsWith(
            "when: 'contains(ansible_facts.services, \"ssh.service\")"
                + " && (ansible_facts.getent_passwd.root)??'\n");
  }

  @Test
  void renamesTemplatesInTheShortForm() throws IOException {
    write(
        "tasks/main.yml",
        """
        - template: src=a.j2 dest=/srv/{{ name }}
        - template: src="{{ name }}.j2" dest=/b.j2 mode=0644
        """);

    assertThat(convert().converted().get(Path.of("tasks/main.yml")))
        .isEqualTo(
            """
            - template: src=a.ftl dest=/srv/${name}
            - template: src="${name}.ftl" dest=/b.j2 mode=0644
            """);
  }

  @Test
  void readsWhetherATaskWasSkippedFromItsResult() throws IOException {
    write("tasks/main.yml", "- debug:\n  when: \"'skipped' not in r.results[0]\"\n");

    assertThat(convert().converted().get(Path.of("tasks/main.yml")))
        .isEqualTo("- debug:\n  when: \"!((r.results[0].skipped)!false)\"\n");
  }

  @Test
  void keepsTheTypesThatAnsibleMakesOfTexts() throws IOException {
    write(
        "group_vars/all.yml",
        """
        large: "{% if 1 > 2 %}True{% else %}False{% endif %}"
        peers: "[{% for x in [1] %}'{{ x }}',{% endfor %}]"
        """);

    assertThat(convert().converted().get(Path.of("group_vars/all.yml")))
        .startsWith("large: \"${")
        .contains("Ansible turns this text into");
  }

  @Test
  void includesAndImportsTemplates() throws IOException {
    write(
        "templates/a.j2",
        """
        {% import 'lib.j2' as lib %}
        {% from "more/lib.j2" import a, b as c with context %}
        {% include 'part.j2' %}
        {{ lib.greet('x', 1 + 2) }}
        {{ c(who=lib.name) }} {{ lib.version }}
        """);

    assertThat(convert().converted().get(Path.of("templates/a.ftl")))
        .isEqualTo(
            """
            <#import '/lib.ftl' as lib>
            <#import '/more/lib.ftl' as macros_more_lib>
            <#include '/part.ftl'>
            <@lib.greet 'x' (1 + 2)/>${""}
            <@macros_more_lib.b who=lib.name/> ${lib.version}
            """);
  }

  @Test
  void acceptsEveryBlankOfUnicode() throws IOException {
    write("tasks/main.yml", "- debug: {msg: '{{ names\u00a0| length }}'}\n");

    assertThat(convert().converted().get(Path.of("tasks/main.yml")))
        .isEqualTo("- debug: {msg: '${length(names)}'}\n");
  }

  @Test
  void readsConditionsWithDelimitersAsAnsibleDoes() throws IOException {
    write(
        "tasks/main.yml",
        """
        - command: "true"
          when: "{{ enabled }}"
        - command: "true"
          when: "{{ names | length }} == {{ count }}"
        - command: "true"
          when: "'{{ name }}/x' in names"
        """);

    assertThat(convert().converted().get(Path.of("tasks/main.yml")))
        .isEqualTo(
            """
            - command: "true"
              when: "truthy(enabled)"
            - command: "true"
              when: "length(names) == count"
            - command: "true"
              when: "contains(names, '' + name + '/x')"
            """);
  }

  @Test
  void separatesArgumentsFromCommands() throws IOException {
    write(
        "tasks/main.yml",
        """
        - command: >
            iptables -F
            creates=/etc/{{ name }}.bash

        - name: unpack
          shell: tar xf a.tar chdir="/srv/my files" creates=/srv/a
          when: true
        """);

    assertThat(convert().converted().get(Path.of("tasks/main.yml")))
        .isEqualTo(
            """
            - command: >
                iptables -F
              args:
                creates: "/etc/${name}.bash"

            - name: unpack
              shell: tar xf a.tar
              args:
                chdir: "/srv/my files"
                creates: "/srv/a"
              when: true
            """);
  }

  @Test
  void addsArgumentsInACommandToThoseOfTheTask() throws IOException {
    write(
        "tasks/main.yml",
        """
        - command: touch a chdir=/srv
          args:
              removes: "/srv/{{ name }}"
        - args: {creates: /srv/b}
          shell: touch b chdir=/srv executable=/bin/bash
        - script: c.sh chdir=/srv
        - command: touch d
          args: {chdir: /srv}
        """);

    assertThat(convert().converted().get(Path.of("tasks/main.yml")))
        .isEqualTo(
            """
            - command: touch a
              args:
                  chdir: "/srv"
                  removes: "/srv/${name}"
            - args: {chdir: "/srv", executable: "/bin/bash", creates: /srv/b}
              shell: touch b
            - script: c.sh
              args:
                chdir: "/srv"
            - command: touch d
              args: {chdir: /srv}
            """);
  }

  @Test
  void leavesToAPersonArgumentsInACommandThatCannotJoinThoseOfTheTask() throws IOException {
    write(
        "tasks/main.yml",
        """
        - command: touch a chdir=/srv
          args: {chdir: /opt}
        - command: touch b chdir=/srv
          args: &shared
            creates: /srv/b
        - command: touch c chdir=/srv
          args: "{{ more }}"
        """);

    assertThat(convert().converted().getOrDefault(Path.of("tasks/main.yml"), "").lines())
        .filteredOn(line -> line.contains("# needs you"))
        .hasSize(3)
        .allMatch(line -> line.contains("Move the arguments in the command to \"args\"."));
  }

  @Test
  void keepsTheLinesAfterABlockScalar() throws IOException {
    write(
        "tasks/main.yml",
        """
        - debug: {msg: a}
          when: >
            a
            and b

        - set_fact:
            one: >-
              {% if a %}
              {{ b }}
              {% endif %}
            two: |
              {% if a == 1 %}
              x
              {% endif %}
              y

          with_ansible.builtin.items: [1]
        """);
    write(".github/workflows/ci.yml", "a: '${{ b }}'\n");

    Converter converter = convert();

    assertThat(converter.converted().get(Path.of("tasks/main.yml")))
        .isEqualTo(
            """
            - debug: {msg: a}
              when: truthy(a) && truthy(b)

            - set_fact:
                one: |-
                  <#if truthy(a)> ${b} </#if>
                two: |
                  <#if a == 1>
                  x
                  </#if>
                  y

              with_items: [1]
            """);
    assertThat(converter.copied()).containsExactly(Path.of(".github/workflows/ci.yml"));
  }

  @Test
  void translatesAnAnchorOnce() throws IOException {
    write("vars/main.yml", "a: &a {b: '{{ b }}'}\nc: *a\nd: '{{ d }}'\n");

    assertThat(convert().converted().get(Path.of("vars/main.yml")))
        .isEqualTo("a: &a {b: '${b}'}\nc: *a\nd: '${d}'\n");
  }

  @Test
  void failsInPlaceOfWhatNeedsAPerson() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - name: unknown module
              frobnicate: {name: x}
              when: true
            - name: power
              debug:
                msg: "{{ 2 ** x }}"
        """);

    Converter converter = convert();

    assertThat(converter.converted().get(Path.of("site.yml")))
        .isEqualTo(
            """
            - hosts: all
              tasks:
                # needs you: plumb has no module "frobnicate".
                # - name: unknown module
                #   frobnicate: {name: x}
                #   when: true
                - name: unknown module
                  when: true
                  fail: {msg: "Not translated by plumb convert: plumb has no module frobnicate."}
                  ignore_errors: false
                # needs you: FreeMarker has no powers. Write the product.
                # - name: power
                #   debug:
                #     msg: "{{ 2 ** x }}"
                - name: power
                  fail: {msg: "Not translated by plumb convert: FreeMarker has no powers. Write the product."}
                  ignore_errors: false
            """);
    assertThat(converter.findings())
        .filteredOn(f -> !f.notes().isEmpty())
        .extracting(f -> f.place().line() + " " + f.notes())
        .containsExactly(
            "4 [plumb has no module \"frobnicate\".]",
            "8 [FreeMarker has no powers. Write the product.]");
  }

  @Test
  void omitsKeywordsThatPlumbDoesNotNeedAndSetsVariablesOfConnections() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          debugger: never
          tasks:
            - debug: {msg: a}
              connection: local
            - debug: {msg: a}
              first_available_file: /a
        """);

    Converter converter = convert();

    assertThat(converter.converted().get(Path.of("site.yml")))
        .isEqualTo(
            """
            - hosts: all
              # not needed: plumb has no interactive debugger. Remove it.
              # debugger: never
              tasks:
                - debug: {msg: a}
                  connection: local
                # needs you: plumb does not support "first_available_file".
                # - debug: {msg: a}
                #   first_available_file: /a
                - fail: {msg: "Not translated by plumb convert: plumb does not support first_available_file."}
                  ignore_errors: false
            """);
    assertThat(converter.findings())
        .filteredOn(f -> f.verdict() == Verdict.NEEDS_YOU)
        .extracting(f -> f.place().line())
        .containsExactly(7, 6);
  }

  @Test
  void replacesOnlyTheTaskInBraces() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - {name: first, frobnicate: {a: 1}}
            - {name: second, debug: {msg: "{{ 2 ** x }}"}}
            - {name: third, debug: {msg: a}}
        """);

    assertThat(convert().converted().get(Path.of("site.yml")))
        .isEqualTo(
            """
            - hosts: all
              tasks:
                # needs you: plumb has no module "frobnicate".
                # - {name: first, frobnicate: {a: 1}}
                - name: first
                  fail: {msg: "Not translated by plumb convert: plumb has no module frobnicate."}
                  ignore_errors: false
                # needs you: FreeMarker has no powers. Write the product.
                # - {name: second, debug: {msg: "{{ 2 ** x }}"}}
                - name: second
                  fail: {msg: "Not translated by plumb convert: FreeMarker has no powers. Write the product."}
                  ignore_errors: false
                - {name: third, debug: {msg: a}}
            """);
  }

  @Test
  void escapesFreeMarkerInTemplatesWithoutExpressions() throws IOException {
    write("templates/start.sh", "cd ${HOME}\n");
    write("templates/note", "{# not written #}a\n");
    write("templates/plain", "cd $HOME\n");

    Converter converter = convert();

    assertThat(converter.converted())
        .containsExactlyInAnyOrderEntriesOf(
            Map.of(
                Path.of("templates/start.sh"), "cd ${r\"${\"}HOME}\n",
                Path.of("templates/note"), "<#-- not written -->a\n"));
    assertThat(converter.copied()).containsExactly(Path.of("templates/plain"));
  }

  @Test
  void translatesTemplatesWithAnyName() throws IOException {
    write("roles/web/templates/index.html", "<p>{{ name }}</p>\n");
    write("roles/web/templates/logo.svg", "<svg/>\n");

    Converter converter = convert();

    assertThat(converter.converted())
        .containsExactly(Map.entry(Path.of("roles/web/templates/index.html"), "<p>${name}</p>\n"));
    assertThat(converter.copied()).containsExactly(Path.of("roles/web/templates/logo.svg"));
  }

  @Test
  void capturesWhatAMacroWritesBeforeItIsUsed() throws IOException {
    write(
        "templates/a.j2",
        """
        {% macro line(name) %}{{ name }}{% endmacro %}
        {{ line('a') | upper }}
        """);

    assertThat(convert().converted().get(Path.of("templates/a.ftl")))
        .isEqualTo(
            """
            <#macro line name>${name}</#macro>${""}<#rt>
            <#assign line_text1><@line name='a'/></#assign>${line_text1?upper_case}
            """);
  }

  @Test
  void reportsAMacroWhoseParameterIsNoName() throws IOException {
    write("templates/part.j2", "{% macro line(1) %}{% endmacro %}\n");

    assertThat(convert().findings())
        .extracting(f -> f.notes().toString())
        .containsExactly("[Each parameter of a macro must be a name.]");
  }

  @Test
  void reportsATemplateWithAnOpenBlock() throws IOException {
    write("templates/part.j2", "{% if a %}\n");

    Converter converter = convert();

    assertThat(converter.converted()).isEmpty();
    assertThat(converter.findings())
        .extracting(f -> f.notes().toString())
        .containsExactly("[A block is never closed. Convert the complete template.]");
  }

  @Test
  void keepsTheConditionsOfATaskThatItReplaces() throws IOException {
    write(
        "tasks/main.yml",
        """
        - frobnicate: {name: "{{ item }}"}
          with_items: "{{ names }}"
          when:
            - item is defined
          register: done
          failed_when: false
        """);

    assertThat(convert().converted().get(Path.of("tasks/main.yml")))
        .endsWith(
            """
            #   failed_when: false
            - with_items: "${names}"
              when:
                - item??
              register: done
              fail: {msg: "Not translated by plumb convert: plumb has no module frobnicate."}
              ignore_errors: false
            """);
  }

  @Test
  void failsInPlaceOfAVariableAndOfAPartOfATemplate() throws IOException {
    write("defaults/main.yml", "size: \"{{ 2 ** x }}\"\n");
    write("templates/a.j2", "{% if false %}{% elif 2 ** x %}a{% endif %}\n");
    String notice = "Not translated by plumb convert: FreeMarker has no powers. Write the product.";

    Map<Path, String> converted = convert().converted();

    assertThat(converted.get(Path.of("defaults/main.yml")))
        .endsWith("\nsize: \"${mandatory('', '" + notice + "')}\"\n");
    assertThat(converted.get(Path.of("templates/a.ftl")))
        .contains("<#elseif true><#stop \"" + notice + "\">");
  }

  @Test
  void reportsATranslationWithAnotherResult() throws IOException {
    write("defaults/main.yml", "rest: -7\n");
    write("templates/a.j2", "first\nrest={{ rest % 3 }}\n");

    assertThat(convert().findings())
        .filteredOn(finding -> finding.verdict() == Finding.Verdict.NEEDS_YOU)
        .flatMap(Finding::notes)
        .containsExactly(
            "With the variables of the project, Ansible yields \"rest=2\\n\", but the translation yields \"rest=-1\\n\". Correct it, or run the original with --ansible.");
  }

  @Test
  void continuesAfterAFileThatIsNotText() throws IOException {
    Files.write(folder.resolve("a.yml"), new byte[] {'a', (byte) 0xe9, '\n'});
    write("b.yml", "b: \"{{ c }}\"\n");

    Converter converter = convert();

    assertThat(converter.converted()).containsOnlyKeys(Path.of("b.yml"));
    assertThat(converter.copied()).containsExactly(Path.of("a.yml"));
    assertThat(converter.findings().getFirst().notes())
        .singleElement()
        .asString()
        .startsWith("It is not converted: it is not UTF-8");
  }
}
