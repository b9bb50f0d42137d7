package dev.plumb.transport.ssh.internal;

import java.io.OutputStream;
import net.schmizz.sshj.connection.channel.Channel;
import net.schmizz.sshj.connection.channel.WindowedOutput;

/** Streams of a channel that replace sshj's own. */
public final class ChannelStreams {

  private ChannelStreams() {}

  /** Returns an output that fails, instead of blocking the connection, if the channel ends. */
  public static OutputStream output(Channel channel) {
    return new WindowedOutput(channel);
  }
}
