#!/usr/bin/perl
# advice.pl WORKLOAD READY [FILE]: one of the workloads of CpuAdviceBenchmark. Creates the file READY when it has needed as much memory as it ever will,
# and runs until it is killed. The guest counts CPU time in steps of 10 ms.
use strict;
use warnings;
use Time::HiRes qw(sleep clock_gettime CLOCK_MONOTONIC CLOCK_PROCESS_CPUTIME_ID);

my ($what, $ready, $file) = @ARGV;
my $begin = wall();

sub wall { clock_gettime(CLOCK_MONOTONIC) }
sub ready { open(my $out, '>', $ready) or die "$ready: $!" }
sub cpu { clock_gettime(CLOCK_PROCESS_CPUTIME_ID) }

# Uses milliseconds of CPU time.
sub burn { my $until = cpu() + $_[0] / 1_000 - 1e-6; 1 while cpu() < $until }

# Runs the code at a fixed rate. What comes too late is left out, as with a timer.
sub each_seconds {
  my ($seconds, $code) = @_;
  while (1) {
    $code->();
    my $now = wall() - $begin;
    sleep($seconds - ($now - $seconds * int($now / $seconds)));
  }
}

# A reference to memory with content, in MiB.
sub mebibytes { my $all = 'x' x ($_[0] * (1 << 20)); \$all }

# What a small program takes.
my $base = mebibytes(8);
ready() unless $what =~ /start|tmpfs/;

# Bursts do not come at multiples of 100 ms, because the periods of a quota would then always begin at the same point of a burst.
my %workloads = (
  steady => sub { each_seconds(0.23, sub { burn(20) }) },
  bursts => sub { each_seconds(0.1, sub { burn(20) }) },
  threads => sub {
    each_seconds(10.03, sub {
      my @all = map { my $pid = fork(); if (!$pid) { burn(50); exit 0 } $pid } 1 .. 4;
      waitpid($_, 0) for @all;
    });
  },
  peak => sub { each_seconds(0.23, sub { burn(int(wall() - $begin) % 45 >= 42 ? 60 : 10) }) }, # one minute in 15, scaled
  web => sub { while (1) { burn(3); sleep(-0.03 * log(1 - rand())) } },
  start => sub {
    my $large = mebibytes(24);
    undef $$large;
    ready();
    each_seconds(1.03, sub { burn(10) });
  },
  tmpfs => sub {
    open(my $out, '>:raw', $file) or die "$file: $!";
    print $out ${mebibytes(1)} for 1 .. 24;
    close($out);
    ready();
    each_seconds(1.03, sub { burn(10) });
  },
  exporter => sub { each_seconds(5.03, sub { burn(10) }) },
);
($workloads{$what} // die "no workload $what\n")->();
