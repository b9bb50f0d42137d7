package dev.plumb.remote.ssh;

import static java.util.Map.entry;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Unsupported;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What plumb does with the keywords of ssh_config(5). */
final class SshKeywords {

  private static final Set<String> SUPPORTED =
      Set.of(
          SshArguments.CONFIG_FILE,
          "addressfamily",
          "batchmode",
          "certificatefile",
          "ciphers",
          "compression",
          "connectionattempts",
          "connecttimeout",
          "forwardagent",
          "globalknownhostsfile",
          "hashknownhosts",
          "host",
          "hostkeyalgorithms",
          "hostkeyalias",
          "hostname",
          "identitiesonly",
          "identityagent",
          "identityfile",
          "ignoreunknown",
          "include",
          "kbdinteractiveauthentication",
          "kexalgorithms",
          "knownhostscommand",
          "macs",
          "match",
          "passwordauthentication",
          "port",
          "preferredauthentications",
          "proxycommand",
          "proxyjump",
          "pubkeyacceptedalgorithms",
          "pubkeyauthentication",
          "serveraliveinterval",
          "stricthostkeychecking",
          "tag",
          "user",
          "userknownhostsfile");

  /** They change neither the route nor the identity, or only make ssh accept more. */
  private static final Set<String> IGNORED =
      Stream.of(
              """
              addkeystoagent canonicaldomains canonicalizefallbacklocal canonicalizemaxdots
              canonicalizepermittedcnames casignaturealgorithms challengeresponseauthentication
              channeltimeout checkhostip clearallforwardings compressionlevel
              controlmaster controlpath controlpersist dynamicforward
              enableescapecommandline enablesshkeysign escapechar exitonforwardfailure fingerprinthash
              forkafterauthentication forwardx11 forwardx11timeout forwardx11trusted gatewayports
              gssapiauthentication gssapiclientidentity gssapidelegatecredentials gssapikeyexchange
              gssapikexalgorithms gssapirenewalforcesrekey gssapiserveridentity gssapitrustdns
              hostbasedacceptedalgorithms hostbasedkeytypes ipqos kbdinteractivedevices keepalive
              localforward loglevel logverbose nohostauthenticationforlocalhost numberofpasswordprompts
              obscurekeystroketiming permitlocalcommand localcommand permitremoteopen protocol
              rekeylimit remoteforward requesttty
              requiredrsasize rsaminsize securitykeyprovider sendenv serveralivecountmax sessiontype
              stdinnull streamlocalbindmask streamlocalbindunlink syslogfacility tcpkeepalive tunnel
              tunneldevice updatehostkeys useroaming verifyhostkeydns versionaddendum visualhostkey
              warnweakcrypto xauthlocation
              afstokenpassing cipher dsaauthentication fallbacktorsh globalknownhostsfile2
              kerberosauthentication kerberostgtpassing rhostsauthentication rhostsrsaauthentication
              rsaauthentication skeyauthentication tisauthentication useblacklistedkeys
              useprivilegedport userknownhostsfile2 usersh
              applemultipath nohostauthenticationforproxycommand usekeychain\
              """
                  .split("\\s+"))
          .collect(Collectors.toUnmodifiableSet());

  /**
   * A keyword of which plumb accepts only one value.
   *
   * @param fatal whether ssh would connect elsewhere or accept other hosts or users without it
   */
  private record Refused(String accepted, boolean fatal, String instead) {}

  private static final Map<String, Refused> REFUSED =
      Map.ofEntries(
          entry("bindaddress", new Refused("", true, "Set the route on the control machine.")),
          entry("bindinterface", new Refused("", true, "Set the route on the control machine.")),
          entry(
              "canonicalizehostname", new Refused("no", true, "Write the full name in HostName.")),
          entry("hostbasedauthentication", new Refused("no", false, "plumb logs in with keys.")),
          entry(
              "pkcs11provider",
              new Refused("none", true, "Add the keys to ssh-agent: ssh-add -s PROVIDER")),
          entry(
              "proxyusefdpass",
              new Refused("no", true, "The ProxyCommand must pass the data itself.")),
          entry("remotecommand", new Refused("none", false, "plumb runs its own commands.")),
          entry(
              "revokedhostkeys",
              new Refused("none", true, "Mark the keys with @revoked in known_hosts.")),
          entry(
              "setenv", new Refused("", false, "Use the keyword environment of plays and tasks.")));

  private SshKeywords() {}

  /** Returns today's name of a keyword. Debian adds the last two. */
  static String current(String keyword) {
    return switch (keyword) {
      case "identityfile2" -> "identityfile";
      case "pubkeyacceptedkeytypes" -> "pubkeyacceptedalgorithms";
      case "smartcarddevice" -> "pkcs11provider";
      case "protocolkeepalives", "setuptimeout" -> "serveraliveinterval";
      default -> keyword;
    };
  }

  /** Returns an error or a warning if plumb does not do what a directive asks for. */
  static Optional<Diagnostic> problem(SshDirective directive) {
    String keyword = current(directive.keyword());
    String text = keyword + " " + String.join(" ", directive.arguments());
    Refused refused = REFUSED.get(keyword);
    String value = directive.value().equalsIgnoreCase("false") ? "no" : directive.value();
    if (refused != null && !value.equalsIgnoreCase(refused.accepted())) {
      return Optional.of(
          refused.fatal()
              ? Diagnostic.error(
                  "Unsupported ssh option",
                  directive.place(),
                  Unsupported.byPlumb("\"%s\". %s".formatted(text, refused.instead())))
              : Diagnostic.warning(
                  "Ssh option ignored",
                  directive.place(),
                  "plumb ignores \"%s\". %s".formatted(text, refused.instead())));
    }
    return refused != null || SUPPORTED.contains(keyword) || IGNORED.contains(keyword)
        ? Optional.empty()
        : Optional.of(
            Diagnostic.error(
                "Unsupported ssh option",
                directive.place(),
                "\"%s\" is not an option of ssh that plumb supports.%s"
                    .formatted(keyword, DidYouMean.suggestion(keyword, SUPPORTED))));
  }
}
