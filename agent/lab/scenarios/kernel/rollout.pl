#!/usr/bin/perl
# rollout.pl FIRST LAST DIRECTORY LOG OUT: creates, uses and removes pods with these numbers in batches of 25, of which two exist at a time, as the
# kubelet's systemd driver lays them out: a slice with a sandbox and two containers, four cgroups and three processes each. In every second pod
# the first container has a quota and reaches it. In every fifth pod it is OOM-killed. pods.json in DIRECTORY has the names, as an API server
# would. A batch is removed when LOG, of the agent, has reported its OOMs. Appends to OUT the name of each pod with oom_kill of its
# memory.events before its removal.
use strict;
use warnings;
use Time::HiRes qw(sleep);

my ($first, $last, $directory, $log, $out) = @ARGV;
my $burstable = '/sys/fs/cgroup/kubepods.slice/kubepods-burstable.slice';
my @pods; # that exist
open(my $truth, '>>', $out) or die "$out: $!";

sub put { open(my $file, '>', $_[0]) or die "$_[0]: $!"; print $file $_[1]; close($file) or die "$_[0]: $!" }

# Creates a container with a process that works once for each byte that it gets.
sub container {
  my ($pod, $number, $command, $work, %files) = @_;
  my $id = sprintf('%012x%052d', $pod->{number} * 4 + $number, 0);
  my $path = "$pod->{path}/cri-containerd-$id.scope";
  mkdir($path) or die "$path: $!";
  put("$path/$_", $files{$_}) for sort keys %files;
  pipe(my $read, my $write) or die $!;
  my $pid = fork() // die $!;
  if (!$pid) {
    put("$path/cgroup.procs", '0');
    $0 = $command;
    close($write);
    while (sysread($read, my $byte, 1)) { $work->() }
    exit 1; # this script has ended
  }
  close($read);
  return {id => $id, path => $path, pid => $pid, write => $write};
}

sub spin { my $until = (times)[0] + 0.03; 1 while (times)[0] < $until }
sub want { my $held = 'x' x 10_000_000 }

sub make {
  my ($number) = @_;
  my $uid = sprintf('11111111-2222-4333-8444-%012d', 1000 + $number);
  my $path = "$burstable/kubepods-burstable-pod" . ($uid =~ tr/-/_/r) . '.slice';
  my $pod = {number => $number, uid => $uid, path => $path, dies => $number % 5 == 0};
  mkdir($path) or die "$path: $!";
  put("$path/cgroup.subtree_control", '+cpu +io +memory +pids');
  my %quota = $number % 2 ? () : ('cpu.max' => '20000 100000');
  put("$path/cpu.max", $quota{'cpu.max'}) if %quota;
  $pod->{containers} = [
    container($pod, 0, 'pause', sub { }),
    container($pod, 1, 'app', $pod->{dies} ? \&want : \&spin, %quota,
      'memory.max' => '4M', 'memory.swap.max' => '0', 'memory.oom.group' => $number % 10 ? '1' : '0'),
    container($pod, 2, 'mesh', sub { })];
  return $pod;
}

sub use_it { syswrite($_->{write}, 'x') for @{$_[0]{containers}} }

sub remove {
  my ($pod) = @_;
  for my $container (@{$pod->{containers}}) {
    my $dies = $pod->{dies} && $container == $pod->{containers}[1];
    kill('TERM', $container->{pid}) if !$dies;
    waitpid($container->{pid}, 0);
    close($container->{write});
    $? == ($dies ? 9 : 15) or die "$container->{path} ended with $?";
    remove_directory($container->{path});
  }
  open(my $events, '<', "$pod->{path}/memory.events") or die $!;
  my %events = map { split } <$events>;
  print $truth "pod-$pod->{number}:$events{oom_kill}\n";
  close($events);
  remove_directory($pod->{path});
}

sub remove_directory {
  for (1 .. 1000) { return if rmdir($_[0]); sleep(0.001) }
  die "$_[0]: $!";
}

sub tell_names {
  my @told = map {
    my $pod = $_;
    my @names = ('app', 'mesh');
    my $statuses = join(',', map { qq({"name":"$names[$_]","containerID":"containerd://$pod->{containers}[$_ + 1]{id}"}) } 0, 1);
    qq({"kind":"Pod","apiVersion":"v1","metadata":{"namespace":"rollout","name":"pod-$pod->{number}","uid":"$pod->{uid}"},)
      . qq("spec":{"containers":[{"name":"app"},{"name":"mesh"}]},"status":{"containerStatuses":[$statuses]}})
  } @pods;
  put("$directory/pods.json.new", '{"kind":"List","apiVersion":"v1","items":[' . join(',', @told) . ']}');
  rename("$directory/pods.json.new", "$directory/pods.json") or die $!;
}

# Waits until the agent has reported an OOM of each of these pods that had one.
open(my $lines, '<', $log) or die "$log: $!";
my %reported;
sub await_reports {
  my @names = map { "pod-$_->{number}" } grep { $_->{dies} } @_;
  while (grep { !$reported{$_} } @names) {
    sleep(0.1);
    seek($lines, 0, 1); # so that lines that were added are read
    while (<$lines>) { $reported{$1} = 1 if m{OOM kill in rollout/(pod-\d+)} }
  }
}

for (my $number = $first; $number <= $last; $number += 25) {
  my @made = map { make($_) } $number .. $number + 24;
  push(@pods, @made);
  tell_names();
  sleep(2); # An OOM in a container that the agent has not seen yet is reported up to a minute later, which would only take time here.
  use_it($_) for @made;
  await_reports(@made);
  remove($_) for splice(@pods, 0, @pods > 25 ? 25 : 0);
}
remove($_) for splice(@pods);
tell_names();
