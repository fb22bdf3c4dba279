#!/usr/bin/perl
# storm.pl all FIRST LAST: OOM kills as fast as the kernel can, in rounds with these numbers. A round creates 10 containers in 10 pods, each with
#   a new id. Their own limit kills them as a group, and they are removed at once.
# storm.pl named DIRECTORY LOG ...: 60 OOMs in 10 pods of three containers. Every killed container is created again under another id, and
#   pods.json in DIRECTORY has its name, as an API server would. Creates DIRECTORY/ready and waits for DIRECTORY/go. After every second OOM it
#   waits until each LOG, of an agent, has reported all of them.
use strict;
use warnings;
use Time::HiRes qw(sleep);

my ($what, @arguments) = @ARGV;
my $directory = $arguments[0];
my $burstable = '/sys/fs/cgroup/kubepods.slice/kubepods-burstable.slice';
my $number = $what eq 'all' ? 0x10000 + 10 * $arguments[0] : 0x20000;
my @names = qw(api log mesh);
my %now;     # the running container, by pod and name
my %before;  # the id of the container before it

sub put { open(my $file, '>', $_[0]) or die "$_[0]: $!"; print $file $_[1]; close($file) or die "$_[0]: $!" }
sub pod { sprintf('%s/kubepods-burstable-pod11111111_2222_4333_8444_%012d.slice', $burstable, 200 + $_[0]) }

# Creates a container whose process waits for a byte and then takes more memory than its limit.
sub container {
  my ($pod) = @_;
  my $id = sprintf('%012x', $number++) . '0' x 52;
  my $path = pod($pod) . "/cri-containerd-$id.scope";
  mkdir($path) or die "$path: $!";
  put("$path/memory.max", '4M');
  put("$path/memory.swap.max", '0');
  put("$path/memory.oom.group", '1');
  pipe(my $read, my $write) or die $!;
  my $pid = fork() // die $!;
  if (!$pid) {
    put("$path/cgroup.procs", '0');
    close($write);
    sysread($read, my $byte, 1) or exit 0; # this script has ended
    my $held = 'x' x 10_000_000;
    exit 1;
  }
  close($read);
  return {id => $id, path => $path, pid => $pid, write => $write};
}

sub begin { syswrite($_[0]{write}, 'x'); close($_[0]{write}) }

sub finish {
  my ($container) = @_;
  waitpid($container->{pid}, 0);
  $? == 9 or die "$container->{path} ended with $?";
  for (1 .. 1000) { return if rmdir($container->{path}); sleep(0.001) }
  die "$container->{path}: $!";
}

my @logs; # of the agents, read as far as the number of reports says
sub await_reports {
  my ($count) = @_;
  @logs = map { open(my $lines, '<', $_) or die "$_: $!"; {lines => $lines, reports => 0} } @arguments[1 .. $#arguments] if !@logs;
  for my $log (@logs) {
    while ($log->{reports} < $count) {
      sleep(0.1);
      my $lines = $log->{lines};
      seek($lines, 0, 1); # so that lines that were added are read
      $log->{reports} += grep { m{OOM kill in storm/} } <$lines>;
    }
  }
}

sub tell_names {
  my @pods;
  for my $pod (0 .. 9) {
    my @statuses;
    for my $name (@names) {
      my $key = "$pod $name";
      my $last = $before{$key} ? qq(,"lastState":{"terminated":{"containerID":"containerd://$before{$key}"}}) : '';
      push(@statuses, qq({"name":"$name","containerID":"containerd://$now{$key}{id}"$last}));
    }
    my $uid = sprintf('11111111-2222-4333-8444-%012d', 200 + $pod);
    push(@pods, qq({"kind":"Pod","apiVersion":"v1","metadata":{"namespace":"storm","name":"pod-$pod","uid":"$uid"},"spec":{"containers":[)
      . join(',', map { qq({"name":"$_"}) } @names) . ']},"status":{"containerStatuses":[' . join(',', @statuses) . ']}}');
  }
  put("$directory/pods.json.new", '{"kind":"List","apiVersion":"v1","items":[' . join(',', @pods) . ']}');
  rename("$directory/pods.json.new", "$directory/pods.json") or die $!;
}

if ($what eq 'all') {
  for ($arguments[0] .. $arguments[1]) {
    my @round = map { container($_) } 0 .. 9;
    begin($_) for @round;
    finish($_) for @round;
  }
} else {
  for my $pod (0 .. 9) { $now{"$pod $_"} = container($pod) for @names }
  tell_names();
  put("$directory/ready", '');
  sleep(0.1) until -e "$directory/go";
  for my $kill (0 .. 59) {
    my $pod = $kill % 10;
    my $name = $names[($kill / 10) % 3];
    my $key = "$pod $name";
    my $killed = $now{$key};
    begin($killed);
    finish($killed);
    $before{$key} = $killed->{id};
    $now{$key} = container($pod);
    tell_names();
    await_reports($kill + 1) if $kill % 2;
  }
}
