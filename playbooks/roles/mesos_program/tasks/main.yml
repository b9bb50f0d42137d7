# Imported by the roles mesos_master and mesos_agent, which set:
#   mesos_program_url       the URL of the program or of a tar archive; nothing is downloaded when it is empty
#   mesos_program_checksum  its digest
#   mesos_program           the path of the program
# An archive is unpacked in mesos_prefix, /usr/local by default. That must be the directory that Mesos was built for (configure --prefix),
# so that the program finds its helpers and libraries.
- import_tasks: package.yml
  when: bool(mesos_from_package)

- vars:
    archive: /var/lib/mesos/${mesos_program?keep_after_last("/")}.archive
    prefix: ${mesos_prefix}
    is_archive: ${mesos_program_url?matches(mesos_archive_pattern)?then(true, false)}
  block:
    - name: download ${mesos_program?keep_after_last("/")}
      get_url:
        url: ${mesos_program_url}
        checksum: ${mesos_program_checksum}
        dest: ${mesos_program}
        mode: '0755'
        owner: root
        group: root
      when: mesos_program_url?has_content && !is_archive
      register: mesos_downloaded

    - name: create the directory of the archive
      file:
        path: ${archive?keep_before_last("/")}
        state: directory
        mode: '0755'
      when: is_archive

    - name: download the archive with ${mesos_program?keep_after_last("/")}
      get_url:
        url: ${mesos_program_url}
        checksum: ${mesos_program_checksum}
        dest: ${archive}
        mode: '0644'
        owner: root
        group: root
      when: is_archive
      register: mesos_archive_downloaded

    # With the time of unpacking, so that a running daemon counts as older than its program.
    - name: unpack the archive
      shell:
        cmd: |
          set -e
          tar --extract --touch --no-same-owner --file='${archive}' --directory='${prefix}'
          ldconfig
          test -x '${mesos_program}'
        unless: test '${mesos_program}' -nt '${archive}'
      when: is_archive
