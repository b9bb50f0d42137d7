# title: test the ways to the other hosts
# Each argument is "tcp ADDRESS PORT", "udp ADDRESS PORT COUNT", "route ADDRESS" or "size ADDRESS".
# Prints "closed ADDRESS PORT ERROR", "routed ADDRESS" and "lost ADDRESS BYTES". Every Debian and Ubuntu has this much of Perl.
#
# No program that listens sees a connection: TCP_DEFER_ACCEPT holds back the last packet of the
# handshake, and a reset follows. A filter that rejects by ICMP has the same error as a port without
# a program, but only its error is in the socket's queue (IP_RECVERR is 11, IPV6_RECVERR 25).

PATH=$PATH:/usr/sbin:/sbin
mtu() {
  route=$(ip -o route get "$1") || return
  case $route in
    *' mtu '*) route=${route#* mtu } route=${route#lock }; echo "${route%% *}" ;;
    *) route=${route#* dev }; cat "/sys/class/net/${route%% *}/mtu" ;;
  esac
}
answered() { ping -n -c 1 -i 0.2 -w 2 "$@" >/dev/null; }
# A router that reports a smaller size changes the route's, and then nothing is lost.
size() {
  case $1 in *:*) headers=48 ;; *) headers=28 ;; esac
  bytes=$(mtu "$1") && answered "$1" && ! answered -M 'do' -s $((bytes - headers)) "$1" &&
    [ "$(mtu "$1")" = "$bytes" ] && answered "$1" && echo "lost $1 $bytes"
} 2>/dev/null
for way; do
  case $way in
    size\ *) size "${way#* }" ;;
    route\ *) case $(ip route get "${way#* }" 2>/dev/null) in *' via '*) echo "routed ${way#* }" ;; esac ;;
  esac
done
# shellcheck disable=SC2016 # Perl expands them.
LC_ALL=C exec perl -e '
use strict;
use Errno;
use Fcntl;
use Socket qw(:DEFAULT :addrinfo IPPROTO_TCP TCP_DEFER_ACCEPT MSG_ERRQUEUE);
sub open_to {
  my ($type, $address, $port) = @_;
  my ($error, $to) = getaddrinfo($address, $port, {flags => AI_NUMERICHOST, socktype => $type});
  die "$address: $error\n" if $error;
  socket(my $socket, $to->{family}, $type, 0) or die "socket: $!\n";
  return ($socket, $to);
}
my @ways = map { [split] } @ARGV;
my @udp = grep { $_->[0] eq "udp" } @ways;
for my $way (@udp) {
  my ($socket, $to) = open_to(SOCK_DGRAM, @$way[1, 2]);
  send($socket, "plumb preflight", 0, $to->{addr}) for 1 .. $way->[3];
}
select(undef, undef, undef, 0.3) if @udp;
my @tcp = grep { $_->[0] eq "tcp" } @ways;
while (my @batch = splice(@tcp, 0, 500)) {
  my %open;
  for my $way (@batch) {
    my ($socket, $to) = open_to(SOCK_STREAM, @$way[1, 2]);
    fcntl($socket, F_SETFL, O_NONBLOCK);
    setsockopt($socket, IPPROTO_TCP, TCP_DEFER_ACCEPT, 1);
    setsockopt($socket, SOL_SOCKET, SO_LINGER, pack("ii", 1, 0));
    $to->{family} == AF_INET ? setsockopt($socket, 0, 11, 1) : setsockopt($socket, 41, 25, 1);
    next if connect($socket, $to->{addr});
    if ($!{EINPROGRESS}) { $open{fileno $socket} = [$socket, "@$way[1, 2]"] } else { print "closed @$way[1, 2] $!\n" }
  }
  my $end = time + 5;
  while (%open) {
    my $ready = "";
    vec($ready, $_, 1) = 1 for keys %open;
    my $left = $end - time;
    select(undef, $ready, undef, $left > 0 ? $left : 0) > 0 or last;
    for my $number (grep { vec($ready, $_, 1) } keys %open) {
      my ($socket, $way) = @{delete $open{$number}};
      my $error = unpack("i", getsockopt($socket, SOL_SOCKET, SO_ERROR));
      my $by_icmp = $error && defined recv($socket, my $packet, 1, MSG_ERRQUEUE);
      close $socket;
      $! = $error;
      if (!$!{ECONNREFUSED}) { print "closed $way $!\n" if $error } elsif ($by_icmp) { print "closed $way a filter rejects it\n" }
    }
  }
  print "closed $_->[1] no answer\n" for values %open;
}
' -- "$@"
