package dev.plumb.transport.ssh;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.Optional;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.ConfigImpl;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.Transport;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.transport.digest.Digest;
import net.schmizz.sshj.transport.kex.KeyExchange;
import org.jspecify.annotations.Nullable;

/**
 * The host's key and its signature of the session, from the first key exchange. ssh-agent signs
 * with a key that is limited to destinations only after it has seen them. sshj discards the
 * signature.
 */
final class SessionProof {

  private volatile Buffer.@Nullable PlainBuffer fields;

  /** Observes the key exchanges of a connection that is not open yet. */
  SessionProof(Config config) {
    ((ConfigImpl) config)
        .setKeyExchangeFactories(
            config.getKeyExchangeFactories().stream()
                .<Factory.Named<KeyExchange>>map(ObservingFactory::new)
                .toList());
  }

  /** Returns the key, the session's id and the signature, each as a string of the protocol. */
  Optional<byte[]> fields() {
    return Optional.ofNullable(fields).map(Buffer.PlainBuffer::getCompactData);
  }

  private final class ObservingFactory implements Factory.Named<KeyExchange> {

    private final Factory.Named<KeyExchange> factory;

    ObservingFactory(Factory.Named<KeyExchange> factory) {
      this.factory = factory;
    }

    @Override
    public String getName() {
      return factory.getName();
    }

    @Override
    public KeyExchange create() {
      return new Observed(factory.create());
    }
  }

  private final class Observed implements KeyExchange {

    private final KeyExchange exchange;

    Observed(KeyExchange exchange) {
      this.exchange = exchange;
    }

    @Override
    public boolean next(Message type, SSHPacket packet)
        throws GeneralSecurityException, TransportException {
      Buffer.PlainBuffer reply = new Buffer.PlainBuffer(packet.getCompactData());
      boolean isLast = exchange.next(type, packet);
      if (isLast && fields == null) {
        try {
          // Each method ends with the host's key, its part of the secret, and its signature.
          byte[] key = reply.readBytes();
          reply.readBytes();
          fields =
              new Buffer.PlainBuffer().putBytes(key).putBytes(getH()).putBytes(reply.readBytes());
        } catch (Buffer.BufferException e) {
          throw new TransportException(e);
        }
      }
      return isLast;
    }

    @Override
    public void init(
        Transport transport, String server, String client, byte[] ofServer, byte[] ofClient)
        throws GeneralSecurityException, TransportException {
      exchange.init(transport, server, client, ofServer, ofClient);
    }

    @Override
    public byte[] getH() {
      return exchange.getH();
    }

    @Override
    public BigInteger getK() {
      return exchange.getK();
    }

    @Override
    public Digest getHash() {
      return exchange.getHash();
    }

    @Override
    public PublicKey getHostKey() {
      return exchange.getHostKey();
    }
  }
}
