#!/usr/bin/perl
# throttle.pl spin|burst FILE: creates FILE.ready, waits for FILE.go, and then uses CPU time under a quota.
#   spin   one busy thread for 10 s. Writes to FILE for how many seconds it could not run, and for how many seconds other programs ran meanwhile.
#   burst  0.5 ms of CPU time every 20 ms. When FILE.burst exists, 0.4 s of CPU time at once; then creates FILE.
use strict;
use warnings;
use Time::HiRes qw(sleep clock_gettime CLOCK_MONOTONIC CLOCK_PROCESS_CPUTIME_ID);

my ($what, $file) = @ARGV;

sub wall { clock_gettime(CLOCK_MONOTONIC) }
sub cpu { clock_gettime(CLOCK_PROCESS_CPUTIME_ID) }
sub all { # the CPU time of all programs
  open(my $stat, '<', '/sys/fs/cgroup/cpu.stat') or die $!;
  return <$stat> =~ /usage_usec (\d+)/ ? $1 / 1e6 : die 'no usage_usec';
}
sub put { open(my $out, '>', "$_[0].new") or die "$_[0]: $!"; print $out $_[1]; close($out); rename("$_[0].new", $_[0]) }
sub burn { my $until = cpu() + $_[0]; 1 while cpu() < $until }

put("$file.ready", '');
sleep(0.1) until -e "$file.go";
if ($what eq 'spin') {
  my ($wall, $cpu, $all) = (wall(), cpu(), all());
  1 while wall() < $wall + 10;
  my $own = cpu() - $cpu;
  put($file, sprintf("%.6f %.6f\n", wall() - $wall - $own, all() - $all - $own));
  sleep(1_000_000);
}
while (1) {
  if (!-e $file && -e "$file.burst") {
    burn(0.4);
    put($file, '');
  }
  burn(0.0005);
  sleep(0.02);
}
