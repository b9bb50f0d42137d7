package dev.plumb.fleet.relay;

import dev.plumb.diagnostic.Place;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.remote.ssh.SshDirective;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.time.Duration;

/** Encodes how to log in to a host. The submitter itself becomes other users. */
final class TargetMessage {

  private TargetMessage() {}

  static RelayMessage of(Target target) {
    LoginOptions login = target.login();
    return RelayMessage.of(
        "host", target.host().value(),
        "address", target.address(),
        "port", login.port(),
        "user", login.user(),
        "keys", login.keys(),
        "passphrase", login.passphrase().map(Secret::reveal),
        "password", login.password().map(Secret::reveal),
        "known_hosts", login.knownHosts(),
        "host_keys", login.hostKeys().map(Enum::name),
        "timeout", login.connectTimeout().map(Duration::toString),
        "options", login.options().stream().map(TargetMessage::fields).toList());
  }

  private static Value fields(SshDirective option) {
    return Value.object("keyword", option.keyword(), "arguments", option.arguments());
  }

  static Target read(RelayMessage message) {
    return new Target(
        new HostName(message.text("host")),
        Target.Kind.SSH,
        message.text("address"),
        new LoginOptions(
            message.find("port").map(Integer::valueOf),
            message.find("user"),
            message.texts("keys"),
            message.find("passphrase").map(Secret::of),
            message.find("password").map(Secret::of),
            message.find("known_hosts"),
            message.find("host_keys").map(LoginOptions.HostKeys::valueOf),
            message.find("timeout").map(Duration::parse),
            message.objects("options").stream()
                .map(each ->
                    new SshDirective(each.text("keyword"), each.texts("arguments"), Place.NONE))
                .toList()),
        BecomeOptions.SUDO);
  }
}
