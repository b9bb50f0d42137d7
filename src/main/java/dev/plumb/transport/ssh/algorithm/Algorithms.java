package dev.plumb.transport.ssh.algorithm;

import com.hierynomus.sshj.key.KeyAlgorithm;
import com.hierynomus.sshj.key.KeyAlgorithms;
import com.hierynomus.sshj.transport.cipher.BlockCiphers;
import com.hierynomus.sshj.transport.cipher.GcmCiphers;
import com.hierynomus.sshj.transport.kex.DHGroups;
import com.hierynomus.sshj.transport.kex.ExtInfoClientFactory;
import com.hierynomus.sshj.transport.mac.Macs;
import dev.plumb.remote.ssh.SshDirective;
import dev.plumb.remote.ssh.SshOptions;
import dev.plumb.value.Wildcards;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.ConfigImpl;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.SecurityProfile;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.common.LoggerFactory;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.common.SecurityUtils;
import net.schmizz.sshj.signature.Signature;
import net.schmizz.sshj.signature.SignatureECDSA;
import net.schmizz.sshj.transport.cipher.Cipher;
import net.schmizz.sshj.transport.compression.DelayedZlibCompression;
import net.schmizz.sshj.transport.compression.NoneCompression;
import net.schmizz.sshj.transport.kex.Curve25519SHA256;
import net.schmizz.sshj.transport.kex.DHGexSHA256;
import net.schmizz.sshj.transport.kex.ECDHNistP;
import net.schmizz.sshj.transport.kex.KeyExchange;
import net.schmizz.sshj.transport.mac.MAC;
import net.schmizz.sshj.transport.random.JCERandom;
import net.schmizz.sshj.transport.random.SingletonRandomFactory;

/**
 * The algorithms offered: those of the JDK that OpenSSH accepts by default.
 *
 * <p>Only sntrup761 needs BouncyCastle, whose signed jars take a third of a second to load.
 */
public final class Algorithms {

  /**
   * sshj needs a MAC in common even with a cipher that uses none; OpenSSH does not. These names
   * come last, and only serve such a cipher.
   */
  private static final List<String> UNUSED_MACS =
      List.of(
          "umac-128-etm@openssh.com",
          "umac-128@openssh.com",
          "umac-64-etm@openssh.com",
          "umac-64@openssh.com",
          "hmac-sha1-etm@openssh.com",
          "hmac-sha1");

  private Algorithms() {}

  /** The host key algorithms of certificates, which are only offered to hosts with an authority. */
  public static final List<String> CERTIFICATES =
      Stream.of(
              "ssh-ed25519",
              "ecdsa-sha2-nistp256",
              "ecdsa-sha2-nistp384",
              "ecdsa-sha2-nistp521",
              "rsa-sha2-512",
              "rsa-sha2-256")
          .map(name -> name + "-cert-v01@openssh.com")
          .toList();

  /**
   * Returns the algorithms for a host.
   *
   * @param certificates whether it may identify itself by a certificate
   */
  public static Config config(SshOptions options, boolean certificates) {
    SecurityUtils.setRegisterBouncyCastle(false);
    ConfigImpl config = new ConfigImpl();
    config.setLoggerFactory(LoggerFactory.DEFAULT);
    config.setVersion("plumb");
    config.setKeyExchangeFactories(
        List.of(
            // As in OpenSSH: recorded traffic, with its secrets, must resist a later quantum
            // computer.
            HybridKeyExchange.Kind.mlKem(Optional.empty()),
            new Curve25519SHA256.Factory(),
            new Curve25519SHA256.FactoryLibSsh(),
            new ECDHNistP.Factory256(),
            new ECDHNistP.Factory384(),
            new ECDHNistP.Factory521(),
            new DHGexSHA256.Factory(),
            new Dh("diffie-hellman-group16-sha512", DHGroups::Group16SHA512),
            new Dh("diffie-hellman-group18-sha512", DHGroups::Group18SHA512),
            new Dh("diffie-hellman-group14-sha256", DHGroups::Group14SHA256),
            HybridKeyExchange.Kind.sntrup("sntrup761x25519-sha512"),
            HybridKeyExchange.Kind.sntrup("sntrup761x25519-sha512@openssh.com"),
            new ExtInfoClientFactory()));
    List<Factory.Named<KeyAlgorithm>> hostKeys =
        List.of(
            KeyAlgorithms.EdDSA25519(),
            new Ecdsa("nistp256", new SignatureECDSA.Factory256(), KeyType.ECDSA256),
            new Ecdsa("nistp384", new SignatureECDSA.Factory384(), KeyType.ECDSA384),
            new Ecdsa("nistp521", new SignatureECDSA.Factory521(), KeyType.ECDSA521),
            KeyAlgorithms.RSASHA512(),
            KeyAlgorithms.RSASHA256());
    config.setKeyAlgorithms(certificates ? withCertificates(hostKeys) : hostKeys);
    config.setCipherFactories(
        // Without the JVM's best compiler, ChaCha20 is nine times as fast as AES-GCM.
        List.of(
            new ChaChaPolyCipher.ChaChaPolyFactory(),
            BlockCiphers.AES128CTR(),
            BlockCiphers.AES192CTR(),
            BlockCiphers.AES256CTR(),
            GcmCiphers.AES128GCM(),
            GcmCiphers.AES256GCM()));
    config.setMACFactories(
        List.of(
            Macs.HMACSHA2256Etm(), Macs.HMACSHA2512Etm(), Macs.HMACSHA2256(), Macs.HMACSHA2512()));
    config.setCompressionFactories(List.of(new NoneCompression.Factory()));
    if (options.flag("compression", false)) {
      preferCompression(config);
    }
    config.setRandomFactory(new SingletonRandomFactory(new JCERandom.Factory()));
    config.setFileKeyProviderFactories(List.of());
    config.setKeepAliveProvider(KeepAliveProvider.HEARTBEAT);
    // HostKeyCheck verifies them: sshj does not do so with every key exchange.
    config.setVerifyHostKeyCertificates(false);
    select(
        options,
        "kexalgorithms",
        config.getKeyExchangeFactories(),
        DefaultConfig::getKeyExchangeFactories,
        config::setKeyExchangeFactories);
    select(
        options,
        "ciphers",
        config.getCipherFactories(),
        DefaultConfig::getCipherFactories,
        config::setCipherFactories);
    select(
        options,
        "macs",
        config.getMACFactories(),
        DefaultConfig::getMACFactories,
        config::setMACFactories);
    List<Factory.Named<MAC>> macs = new ArrayList<>(config.getMACFactories());
    for (String name : UNUSED_MACS) {
      if (macs.stream().noneMatch(mac -> mac.getName().equals(name))) {
        macs.add(new UnusedMac(name));
      }
    }
    config.setMACFactories(macs);
    select(
        options,
        "hostkeyalgorithms",
        config.getKeyAlgorithms(),
        DefaultConfig::getKeyAlgorithms,
        config::setKeyAlgorithms);
    return config;
  }

  /**
   * Prefers the fastest cipher for the next exchange of keys.
   *
   * @return whether there is one: OpenSSL's AES, if it was offered before
   */
  public static boolean preferFast(Config config) {
    List<Factory.Named<Cipher>> offered = config.getCipherFactories();
    Factory.Named<Cipher> fast = new AesGcmCipher.AesGcmFactory();
    if (offered.stream().noneMatch(same(fast)) || !AesGcmCipher.isAvailable()) {
      return false;
    }
    config.setCipherFactories(
        Stream.concat(Stream.of(fast), offered.stream().filter(Predicate.not(same(fast))))
            .toList());
    return true;
  }

  /**
   * Prefers compression for the next exchange of keys.
   *
   * @return whether that is a change
   */
  public static boolean preferCompression(Config config) {
    boolean isChange = config.getCompressionFactories().size() == 1;
    config.setCompressionFactories(
        List.of(new DelayedZlibCompression.Factory(), new NoneCompression.Factory()));
    return isChange;
  }

  private static List<Factory.Named<KeyAlgorithm>> withCertificates(
      List<Factory.Named<KeyAlgorithm>> plain) {
    // Of the host or of the authority.
    EcdsaKeys.register();
    List<Factory.Named<KeyAlgorithm>> all = new ArrayList<>();
    for (String name : CERTIFICATES) {
      String key = name.replace("-cert-v01@openssh.com", "");
      KeyType type = key.startsWith("rsa") ? KeyType.RSA_CERT : KeyType.fromString(name);
      Factory.Named<Signature> signature =
          new Factory.Named<>() {
            @Override
            public String getName() {
              return key;
            }

            @Override
            public Signature create() {
              return Objects.requireNonNull(Factory.Named.Util.create(plain, key)).newSignature();
            }
          };
      all.add(new KeyAlgorithms.Factory(name, signature, type));
    }
    all.addAll(plain);
    return all;
  }

  /**
   * Applies a list of OpenSSH to the algorithms: {@code +} adds, {@code -} removes, {@code ^}
   * prefers, and without a sign only those of the list are offered. sshj's older algorithms are
   * available by name.
   */
  private static <T> void select(
      SshOptions options,
      String keyword,
      List<Factory.Named<T>> byDefault,
      Function<DefaultConfig, List<Factory.Named<T>>> all,
      Consumer<List<Factory.Named<T>>> setter) {
    SshDirective directive = options.first(keyword).orElse(null);
    if (directive == null) {
      return;
    }
    char sign = directive.value().charAt(0);
    List<String> patterns =
        List.of(directive.value().substring("+-^".indexOf(sign) < 0 ? 0 : 1).split(","));
    List<Factory.Named<T>> known = new ArrayList<>(byDefault);
    if (sign != '-') {
      // This loads all algorithms of the JDK.
      known.addAll(all.apply(new DefaultConfig(SecurityProfile.LEGACY)));
    }
    List<Factory.Named<T>> named = new ArrayList<>();
    for (String pattern : patterns) {
      known.stream()
          .filter(factory -> Wildcards.match(pattern, factory.getName()))
          .filter(factory -> named.stream().noneMatch(same(factory)))
          .forEach(named::add);
    }
    List<Factory.Named<T>> others =
        byDefault.stream().filter(factory -> named.stream().noneMatch(same(factory))).toList();
    List<Factory.Named<T>> selected =
        switch (sign) {
          case '+' -> Stream.concat(others.stream(), named.stream()).toList();
          case '^' -> Stream.concat(named.stream(), others.stream()).toList();
          case '-' -> others;
          default -> named;
        };
    if (selected.isEmpty()
        && (!keyword.equals("macs") || patterns.stream().noneMatch(UNUSED_MACS::contains))) {
      throw SshOptions.invalid(directive, "a list with an algorithm that plumb supports");
    }
    setter.accept(selected);
  }

  private static <T> Predicate<Factory.Named<T>> same(Factory.Named<T> one) {
    return other -> other.getName().equals(one.getName());
  }

  private record UnusedMac(String name) implements Factory.Named<MAC> {

    @Override
    public String getName() {
      return name;
    }

    @Override
    public MAC create() {
      throw new SSHRuntimeException(
          "its only MAC in common is %s, which plumb does not use. Allow hmac-sha2-256-etm@openssh.com there, or select a cipher without a MAC: Ciphers aes128-gcm@openssh.com"
              .formatted(name));
    }
  }

  /** Its large prime is only parsed when a host chooses it. */
  private record Dh(String name, Supplier<Factory.Named<KeyExchange>> group)
      implements Factory.Named<KeyExchange> {

    @Override
    public String getName() {
      return name;
    }

    @Override
    public KeyExchange create() {
      return group.get().create();
    }
  }

  /** Registers ECDSA when a host chooses it, before the first key is read. */
  private static final class Ecdsa extends KeyAlgorithms.Factory {

    Ecdsa(String curve, Factory.Named<Signature> signature, KeyType type) {
      super("ecdsa-sha2-" + curve, signature, type);
    }

    @Override
    public KeyAlgorithm create() {
      EcdsaKeys.register();
      return super.create();
    }
  }
}
