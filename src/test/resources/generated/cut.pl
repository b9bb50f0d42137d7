# Signals the shell that has the host's lock together with its children, as a shutdown does: cut.pl SIGNAL MOMENT
# A moment is a sample that finds the shell at work. Prints "cut", or the number of moments if the run had fewer.
use strict;
use warnings;

my ($signal, $moment) = @ARGV;

sub content {
    open(my $file, '<', $_[0]) or return '';
    return <$file> // '';
}

sub children { return map { split ' ', content($_) } glob "/proc/$_[0]/task/*/children" }

# A stopped process starts no further child.
sub stop_tree {
    my ($process) = @_;
    kill 'STOP', $process;
    return $process, map { stop_tree($_) } children($process);
}

sub pause { select undef, undef, undef, 0.002 }

alarm 900;
my $holder;
pause until ($holder) = content('/run/plumb/lock') =~ /^(\d+) /;
my $moments = 0;
while (content("/proc/$holder/cmdline")) {
    # A step that reads a stream has a separate shell.
    my @shells = grep { content("/proc/$_/cmdline") } map { /plumb\.(\d+)\./ } glob '/dev/shm/plumb.*';
    if (grep({ children($_) } @shells) && ++$moments == $moment) {
        my @all = map { stop_tree($_) } @shells;
        kill $signal, @all;
        kill 'CONT', @all;
        print "cut\n";
        exit;
    }
    pause;
}
print "$moments\n";
