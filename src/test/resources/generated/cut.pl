# Signals the shell that has the host's lock together with its children, as a shutdown does: cut.pl SIGNAL MOMENT KIND
# A moment is a sample that finds the shell at work; with the kind "processes", one that finds a new process.
# Prints "cut", or the number of moments if the run had fewer.
use strict;
use warnings;

my ($signal, $moment, $kind) = @ARGV;

sub content {
    open(my $file, '<', $_[0]) or return '';
    return <$file> // '';
}

sub children { return map { split ' ', content($_) } glob "/proc/$_[0]/task/*/children" }

sub descendants { return map { ($_, descendants($_)) } children($_[0]) }

# A stopped process starts no further child.
sub stop_tree {
    my ($process) = @_;
    kill 'STOP', $process;
    return $process, map { stop_tree($_) } children($process);
}

# On a busy machine the task is slower, and frequent samples would take its share of the processors.
my ($load) = content('/proc/loadavg') =~ /^(\d+)/;
my $interval = 0.002 * (1 + int($load / 5));

sub pause { select undef, undef, undef, $interval }

alarm 900;
my $holder;
pause until ($holder) = content('/run/plumb/lock') =~ /^(\d+) /;
my $moments = 0;
my %seen;
while (content("/proc/$holder/cmdline")) {
    # A step that reads a stream has a separate shell. So has another user, whose directory is in /tmp.
    my @directories = (glob('/dev/shm/plumb.*'), grep { !-o } glob '/tmp/plumb.*');
    my @shells = grep { content("/proc/$_/cmdline") } map { /plumb\.(\d+)\./ } @directories;
    my $counts = $kind eq 'processes' ? grep({ !$seen{$_}++ } map { descendants($_) } @shells) : grep({ children($_) } @shells);
    if ($counts && ++$moments == $moment) {
        my @parents = map { content("/proc/$_/stat") =~ /\) \S (\d+)/ } @shells;
        my @all = map { stop_tree($_) } @shells;
        kill $signal, @all;
        kill 'CONT', @all;
        # sudo stops itself when its child stops.
        for my $parent (@parents) {
            while (content("/proc/$parent/stat") =~ /\(sudo\) [^Z]/) {
                kill 'CONT', $parent;
                pause;
            }
        }
        print "cut\n";
        exit;
    }
    pause;
}
print "$moments\n";
