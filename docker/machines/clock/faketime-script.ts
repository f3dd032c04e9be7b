// Controls the clock of the programs on a node, as a Perl script within its machine, since every Debian system has perl-base. It writes the control
// file that libfaketime reads on each access to the clock, always by rename, so that programs never read a partial file. If the clock
// moves by itself, a change prints its number, and the command drive keeps rewriting the file until a later change or until nothing moves.
//
// Arguments: directory, monotonic (1 or 0), command, and the numbers of the command, in seconds.
//
//   prepare               creates the neutral control file if there is none
//   bump BY · rate R · strobe DELTA PERIOD DURATION · reset
//   drive NUMBER          keeps the clock moving
//   wait NUMBER           until a strobe or a reset is over
//
// libfaketime 0.9.10 shows
//
//   start + offset + (now − start) × rate
//
// where `start` is the start of the program. So a rate has a different effect on each program, and a change of the rate makes the clock
// jump. There are two solutions:
//
// Wall clock only: the rate in the file is always 1, and the driver changes the offset. So all programs show the same time. Sleeping and
// polling are not affected, which libfaketime would stretch by its rate even if the monotonic clock is not faked. The disadvantage: the
// clock moves in steps (see `step`); a slow clock goes forward by a step and back by a part of it.
//
// Monotonic clock too: both clocks have the same start and offset, and a jump of the monotonic clock hangs programs. So libfaketime applies
// the rate, the offset changes with it so that nothing jumps, and a reset makes the clock slower or faster until it is right. This
// requires the same `start` for all programs. libfaketime reads it from shared memory, which it uses for child processes, and we create that
// memory ourselves. It is guarded by a semaphore, whose value is large, so that a program that is killed during its start does not block
// others; libfaketime 0.9.11 and newer lock a file instead, and find it only by these names.

export const clockScript = String.raw`
use strict;
use warnings;
use Fcntl qw(:flock);
use POSIX ();

my ($directory, $monotonic, $command, @numbers) = @ARGV;
my ($control, $plan) = ("$directory/control", "$directory/plan");
my $name = $directory =~ tr{/}{-}r;
my ($memory, $semaphore, $lock_file) = map { "/dev/shm/$_$name" } qw(faketime_shm_ sem.faketime_sem_ faketime_lock_);
my $lead = 0.02;

# perl-base lacks Time::HiRes, so this makes the system call itself.
my $machine = (POSIX::uname())[4];
my $clock_gettime = { x86_64 => 228, aarch64 => 113, riscv64 => 113, ppc64le => 246, s390x => 260 }->{$machine}
  or die "the architecture $machine is not supported\n";
my ($real_clock, $monotonic_clock, $raw_clock, $boot_clock) = (0, 1, 4, 7);

sub read_clock {
  my ($clock) = @_;
  my $time = pack('q2', 0, 0);
  syscall($clock_gettime, $clock, $time) == 0 or die "clock_gettime: $!\n";
  my ($seconds, $nanos) = unpack('q2', $time);
  return $seconds + $nanos / 1e9;
}

sub now { read_clock($monotonic_clock) }

sub pause { my ($seconds) = @_; select(undef, undef, undef, $seconds) }

sub put {
  my ($path, $text) = @_;
  my $new = "$path.$$";
  open(my $file, '>', $new) or die "$new: $!\n";
  binmode $file;
  (print {$file} $text) && close($file) or die "$new: $!\n";
  rename($new, $path) or die "$path: $!\n";
}

# Runs an action with exclusive access to the plan.
sub locked {
  my ($action) = @_;
  open(my $lock, '>>', "$directory/lock") or die "$directory/lock: $!\n";
  flock($lock, LOCK_EX) or die "$directory/lock: $!\n";
  return $action->();
}

# turn: number of commands. offset: of the clock at 'since'. until: end of 'rate' (monotonic) or of the strobe (wall), 0: never.
# All times are monotonic.
my @fields = qw(turn origin offset since rate delta period from until);

sub load {
  open(my $file, '<', $plan) or die "$plan: $!\n";
  my %plan;
  @plan{@fields} = split ' ', <$file>;
  return \%plan;
}

sub save { my ($p) = @_; put($plan, join(' ', map { sprintf '%.9f', $_ } @$p{@fields}) . "\n") }

sub drift { my ($p, $t) = @_; return $p->{offset} + ($t - $p->{since}) * ($p->{rate} - 1) }

sub shake {
  my ($p, $t) = @_;
  return 0 if $t < $p->{from} || $t >= $p->{until};
  return int(($t - $p->{from}) / $p->{period}) % 2 == 0 ? $p->{delta} : 0;
}

sub line {
  my ($p, $t) = @_;
  return sprintf("%+.9f\n", drift($p, $t) + shake($p, $t)) unless $monotonic;
  # The same as drift(), relative to the common start of libfaketime.
  my $offset = $p->{offset} - ($p->{since} - $p->{origin}) * ($p->{rate} - 1);
  return sprintf("%+.9f x%.9f\n", $offset, $p->{rate});
}

sub moves { my ($p, $t) = @_; return $t < $p->{until} || (!$monotonic && $p->{rate} != 1) }

# Seconds until the file must be written again.
sub step {
  my ($p, $t) = @_;
  my $step = 1;
  # A step moves the clock by at most a millisecond, and lasts at least one.
  if ($monotonic) { $step = $p->{until} - $t }
  else {
    my $error = abs($p->{rate} - 1);
    $step = 0.001 / $error if $error > 0.001;
    $step = 0.001 if $step < 0.001;
    if ($t < $p->{until}) {
      my $toggle = $p->{period} - POSIX::fmod($t - $p->{from}, $p->{period});
      $step = $toggle if $toggle < $step;
      $step = $p->{until} - $t if $p->{until} - $t < $step;
    }
  }
  return $step > 0.0002 ? $step : 0.0002;
}

# Changes the rate without a jump. The monotonic clock must never go back, so a slowdown takes effect shortly after the file is written, and
# a speed-up before.
sub bend {
  my ($p, $rate) = @_;
  my $t = now();
  $t += $lead if $monotonic && $rate < $p->{rate};
  $p->{offset} = drift($p, $t);
  $p->{since} = $t;
  $p->{rate} = $rate;
  return $t;
}

# Approaches the right time at a rate that does not hang programs, and for half a second at least: a quicker slew that ends late would leave
# as large an error as it found, again and again.
sub slew {
  my ($p) = @_;
  my $t = bend($p, 1);
  $p->{until} = $p->{from} = 0;
  return if abs($p->{offset}) < 0.003;
  $p->{rate} = 1 - $p->{offset} / 0.5;
  $p->{rate} = 0.25 if $p->{rate} < 0.25;
  $p->{rate} = 4 if $p->{rate} > 4;
  $p->{until} = $t + $p->{offset} / (1 - $p->{rate});
}

# On a busy machine a slew may end late and overshoot; a gentler one follows.
sub finish {
  my ($p, $t) = @_;
  return if $t < $p->{until} || $p->{until} == 0;
  if ($monotonic) { slew($p) } else { $p->{until} = $p->{from} = 0 }
  save($p);
}

sub drive {
  my ($turn) = @_;
  while (1) {
    my $pause = locked(sub {
      my $p = load();
      return 0 if $p->{turn} != $turn;
      my $t = now();
      finish($p, $t);
      put($control, line($p, $t));
      return moves($p, $t) ? step($p, $t) : 0;
    });
    return if $pause == 0;
    pause($pause);
  }
}

sub change {
  my ($what) = @_;
  my $p = locked(sub {
    my $p = load();
    finish($p, now());
    $what->($p);
    $p->{turn} += 1;
    # First, because a late slowdown would set the monotonic clock back.
    put($control, line($p, now()));
    save($p);
    return $p;
  });
  print $p->{turn} if moves($p, now());
}

sub wait_for {
  my ($turn) = @_;
  my $p = locked(\&load);
  while ($p->{turn} == $turn && $p->{until} > 0) {
    die "the clock is not driven any more\n" if now() > $p->{until} + 5;
    pause(0.02);
    $p = locked(\&load);
  }
}

my %commands = (
  prepare => sub {
    umask 022;
    -d $directory or mkdir $directory or die "$directory: $!\n";
    locked(sub {
      return if !grep { !-e } $control, $plan, $memory, $semaphore, $lock_file;
      my ($real, $t) = (read_clock($real_clock), now());
      # struct ft_shared_s: two counters, and the start by CLOCK_REALTIME, _MONOTONIC, _MONOTONIC_RAW and _BOOTTIME.
      my @start = map { (int($_), int(($_ - int($_)) * 1e9)) } ($real, $t, read_clock($raw_clock), read_clock($boot_clock));
      put($memory, pack('Q2 q8 x4016', 0, 0, @start));
      # struct new_sem of glibc: the value, and that it is shared between processes.
      put($semaphore, pack('Q l l x16', 1_000_000, 128, 0));
      put($lock_file, '');
      # Programs of every user lock it.
      chmod(0666, $lock_file);
      my $p = { (map { $_ => 0 } @fields), origin => $t, since => $t, rate => 1 };
      save($p);
      put($control, line($p, $t));
    });
  },
  bump => sub {
    my ($by) = @numbers;
    die "a jump of the monotonic clock would hang the process\n" if $monotonic;
    change(sub { my ($p) = @_; bend($p, $p->{rate}); $p->{offset} += $by });
  },
  rate => sub {
    my ($rate) = @numbers;
    change(sub { my ($p) = @_; bend($p, $rate); $p->{until} = 0 if $monotonic });
  },
  strobe => sub {
    my ($delta, $period, $duration) = @numbers;
    die "a jump of the monotonic clock would hang the process\n" if $monotonic;
    change(sub {
      my ($p) = @_;
      my $t = now();
      @$p{qw(delta period from until)} = ($delta, $period, $t, $t + $duration);
    });
  },
  reset => sub {
    change(sub {
      my ($p) = @_;
      if ($monotonic) { slew($p); return }
      bend($p, 1);
      $p->{until} = $p->{from} = $p->{offset} = 0;
    });
  },
  drive => sub { drive($numbers[0]) },
  wait => sub { wait_for($numbers[0]) },
);

# Prints how many seconds 'reset' will take.
$commands{'reset-takes'} = sub {
  my $p = locked(\&load);
  my $offset = $monotonic ? drift($p, now()) : 0;
  printf "%.3f", $offset > 0 ? $offset / 0.75 : -$offset / 3;
};

$commands{$command}->();
`;
