package dev.plumb.builtin.database;

import dev.plumb.host.text.QuotedWords;
import dev.plumb.module.Arg;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;

/** The arguments of mysql_db for the states dump and import. */
record MysqlDumpOptions(
    @Arg(doc = "Whether the dump is one transaction, which is consistent without locks.")
        boolean singleTransaction,
    @Arg(doc = "Whether the dump reads row by row. Default: true.", example = "false")
        Optional<Boolean> quick,
    @Arg(doc = "Whether the dump locks no table.") boolean skipLockTables,
    @Arg(doc = "Whether the dump has binary columns in hexadecimal.") boolean hexBlob,
    @Arg(doc = "Tables to leave out of the dump, each DATABASE.TABLE.", example = "[app.sessions]")
        List<String> ignoreTables,
    @Arg(
            doc =
                "1 adds the position of the binary log to the dump as a statement, 2 as a comment.",
            example = "2")
        Optional<Integer> masterData,
    @Arg(doc = "Further options of mysqldump.", example = "--routines --events")
        Optional<String> dumpExtraArgs,
    @Arg(doc = "Whether a dump or an import continues after an SQL error.") boolean force,
    @Arg(
            doc = "The working directory of an import, for its SOURCE statements.",
            example = "/srv/schema")
        Optional<RemotePath> chdir,
    @Arg(
            doc =
                "Accepted for Ansible compatibility; ignored: a failure of any program fails the task.")
        boolean pipefail,
    @Arg(doc = "Accepted for Ansible compatibility; ignored.") boolean useShell,
    @Arg(doc = "Accepted for Ansible compatibility; ignored: the password is never an argument.")
        boolean unsafeLoginPassword,
    @Arg(
            doc =
                "Whether a dump or an import reads only config_file, which must then exist, and not the host's global option files.")
        boolean restrictConfigFile,
    @Arg(
            doc =
                "In Ansible content: whether the option file names the server. Otherwise it does if the task names none.")
        boolean configOverridesDefaults) {

  /** Returns the options of mysqldump. */
  String[] forDump() {
    CommandBuilder options =
        new CommandBuilder("mysqldump")
            .addIf(singleTransaction, "--single-transaction")
            .addIf(!quick.orElse(true), "--skip-quick")
            .addIf(skipLockTables, "--skip-lock-tables")
            .addIf(hexBlob, "--hex-blob")
            .addIf(force, "--force")
            .addIf(masterData.orElse(0) != 0, "--master-data=" + masterData.orElse(0));
    ignoreTables.stream()
        .filter(table -> !table.isEmpty())
        .forEach(table -> options.add("--ignore-table=" + table));
    dumpExtraArgs.map(QuotedWords::split).orElse(List.of()).forEach(options::add);
    return options.build().words().stream().skip(1).toArray(String[]::new);
  }
}
