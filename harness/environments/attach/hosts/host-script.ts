// The shell functions that run on a host. They need a POSIX shell, standard utilities (sleep, cat, rm) and iptables. Each
// change is first recorded under /run/faultline-ssh, and the guard undoes it when its stdin closes or heartbeats stop,
// whatever has happened to the run.

import { quoted } from '../../../core/process/shell.ts';

/** The process under test on each host. Without one, only network faults are possible. */
export interface HostProcess {
  /** The unit of systemd that starts and stops it. */
  readonly service?: string;
  /** Without systemd: the names of its processes, separated by commas, and the commands that start and stop it. */
  readonly process?: string;
  readonly startCommand?: string;
  readonly stopCommand?: string;
  /** In Kubernetes, where the shell runs on the pod's node: the pod's UID. All of its processes are under test. */
  readonly pod?: string;
}

/** Identifies the run on its hosts. */
export interface HostRun {
  readonly mark: string;
  /** Who holds the host, for display. */
  readonly owner: string;
}

export const heldDirectory = '/run/faultline-ssh';

const functions = `
PATH=$PATH:/usr/sbin:/sbin LC_ALL=C
export PATH LC_ALL

# PID…: sets pids to those that live, and letters to their states as in the process table.
read_states() {
  pids= letters=
  for pid; do
    { read -r line < "/proc/$pid/stat"; } 2>/dev/null || continue
    line=\${line##*) }
    case $line in Z*|X*) continue ;; esac
    pids="$pids $pid" letters=$letters\${line%% *}
  done
}

# PID…: prints them and all that they have started, in whichever session that is now.
with_descendants() {
  found=" $* " before=
  IFS='
'
  table=$(cat /proc/[0-9]*/stat 2>/dev/null)
  set -f
  until [ "$found" = "$before" ]; do
    before=$found
    for line in $table; do
      pid=\${line%% *} parent=\${line##*) ? }
      case $found in *" $pid "*) ;; *" \${parent%% *} "*) found="$found$pid " ;; esac
    done
  done
  echo "$found"
}

# Sets pids and letters for the server's processes.
find_program() {
  set --
  if [ -n "$service" ]; then
    group=$(systemctl show -p ControlGroup "$service")
    group=\${group#ControlGroup=}
    case $group in
      # systemd's hierarchy under cgroup v2, the hybrid layout and cgroup v1.
      /?*) set -- $(for root in '' /unified /systemd; do cat "$cgroups$root$group/cgroup.procs" 2>/dev/null && break; done) ;;
    esac
  elif [ -n "$process" ]; then
    for folder in /proc/[0-9]*; do
      { read -r name < "$folder/comm"; } 2>/dev/null || continue
      # Node.js adds this suffix to its name.
      case ",$process," in *",$name,"* | *",\${name%-MainThread},"*) set -- "$@" "\${folder#/proc/}" ;; esac
    done
  elif [ -n "$pod" ]; then
    members=$(grep -l "$pod" /proc/[0-9]*/cgroup 2>/dev/null)
    for file in $members; do
      { read -r name < "\${file%/cgroup}/comm"; } 2>/dev/null || continue
      file=\${file#/proc/}
      # The process pause keeps the network of the pod.
      [ "$name" = pause ] || set -- "$@" "\${file%/cgroup}"
    done
  fi
  [ $# = 0 ] || set -- $(with_descendants "$@")
  read_states "$@"
}

# After find_program: prints a line for each program that has the same name as another one. Its own children belong to it.
list_ambiguous() {
  roots=
  for pid in $pids; do
    parent=$pid
    while { read -r line < "/proc/$parent/stat"; } 2>/dev/null; do
      set -- \${line##*) }
      parent=$2
      case " $pids " in *" $parent "*) continue 2 ;; esac
    done
    { read -r name < "/proc/$pid/comm"; } 2>/dev/null && roots="$roots$pid,$name
"
  done
  repeated=$(echo "$roots" | sed 's/[^,]*//' | sort | uniq -d)
  [ -z "$repeated" ] || echo "$roots" | grep -F "$repeated" | while IFS=, read -r pid name; do
    echo "command $pid: $(tr '\\0' ' ' < "/proc/$pid/cmdline")"
  done
}

# Prints what a run has to know before it changes anything.
print_facts() {
  echo "connection $0"
  while read -r sign address rest; do
    case "$sign $address $rest" in
      '|-- '*) last=$address ;;
      '/32 host LOCAL') echo "address $last" ;;
    esac
  done < /proc/net/fib_trie
  while read -r address index length scope rest; do
    [ "$scope" != 00 ] || echo "address $address"
  done < /proc/net/if_inet6
  if [ -n "$service" ]; then
    if command -v systemctl >/dev/null; then systemctl show -p LoadState -p Restart "$service"; else echo LoadState=; fi
  fi
  # Kubernetes does it.
  [ -z "$pod" ] || echo Restart=Always
  find_program
  echo "program$pids"
  case "$pids " in *" $$ "*) echo 'holds connection' ;; esac
  [ -z "$process" ] || list_ambiguous
} 2>/dev/null

# False as soon as the guard undoes the run. What still waits then would keep the connection open.
is_held() { [ -e "$held/$mark.sh" ]; }

state_of_letters() {
  case $letters in
    '') state=dead ;;
    *[!Tt]*) state=running ;;
    *) state=paused ;;
  esac
}

start_program() {
  find_program
  [ -z "$pids" ] || return 0
  if [ -n "$service" ]; then
    # Refused otherwise after several kills in a short time.
    systemctl reset-failed "$service" 2>/dev/null
    systemctl --no-block start "$service"
  elif [ -z "$pod" ]; then
    # The connection would wait for a program that kept its output.
    (exec </dev/null >/dev/null 2>&1; exec sh -c "$start") &
  fi
}

# ROUNDS: starts the program, waits for its processes, and prints their letters.
start_and_wait() {
  start_program
  round=0
  while find_program; [ -z "$pids" ] && [ "$round" -lt "$1" ] && is_held; do
    sleep 0.05 2>/dev/null || sleep 1
    round=$((round + 1))
  done
  [ -z "$pids" ] || rm -f "$held/undo-ended"
  echo "$letters"
}

stop_program() {
  if [ -n "$service" ]; then systemctl stop "$service"; else sh -c "$stop" </dev/null >/dev/null 2>&1; fi
}

# INODE…: prints a line for each process that holds one of these sockets: whether it belongs to the program, the inode, its id and name.
list_holders() {
  find_program
  ls -ln /proc/[0-9]*/fd 2>/dev/null | grep -e '^/proc/' $(printf -- '-e socket:.%s.$ ' "$@") | while read -r line; do
    case $line in
      /proc/*) pid=\${line#/proc/} pid=\${pid%%/*} ;;
      *)
        case "$pids " in *" $pid "*) whose=program ;; *) whose=other ;; esac
        inode=\${line##*:?} inode=\${inode%?}
        echo "$whose $inode $pid $(cat "/proc/$pid/comm")" ;;
    esac
  done
} 2>/dev/null

# NAME STATE ROUNDS: signals the program, waits until its processes have the state, and prints that and their ids.
signal_program() {
  # Paused processes start no others, which would outlive them.
  [ "$1" != KILL ] || signal_program STOP paused "$3" >/dev/null
  find_program
  sent=$pids
  if [ -n "$process" ] && [ -n "$(list_ambiguous 2>/dev/null)" ]; then
    echo "ambiguous$sent"
    return
  fi
  round=0 state=dead
  while [ -n "$sent" ] && [ "$round" -lt "$3" ] && is_held; do
    [ "$round" = 0 ] || sleep 0.05 2>/dev/null || sleep 1
    if [ "$2" = dead ]; then
      echo start_program > "$held/undo-ended"
      # Some may have ended since.
      [ "$round" != 0 ] || kill "-$1" $sent 2>/dev/null
      read_states $sent
    else
      [ "$2" = running ] || echo "kill -CONT$sent 2>/dev/null" > "$held/undo-paused"
      kill "-$1" $sent 2>/dev/null
      # Others may have begun since.
      find_program
      sent=$pids
    fi
    state_of_letters
    case $state in "$2" | dead) break ;; esac
    round=$((round + 1))
  done
  case "$2 $state" in 'running running' | 'dead dead') rm -f "$held/undo-paused" ;; esac
  echo "$state$sent"
}

# Together first, which is quick; then one by one, since some may be missing, or another program may hold the lock.
remove_rules() {
  printf '%s\\n' '*filter' '-D INPUT -j FAULTLINE' '-F FAULTLINE' '-X FAULTLINE' COMMIT | "$1-restore" -w 5 --noflush
  round=0
  while [ "$round" -lt 10 ]; do
    listed=$("$1" -w 5 -S) && case $listed in *FAULTLINE*) ;; *) return 0 ;; esac
    while "$1" -w 5 -D INPUT -j FAULTLINE; do :; done
    for chain in FAULTLINE FAULTLINE-TRY; do
      "$1" -w 5 -F "$chain"
      "$1" -w 5 -X "$chain"
    done
    round=$((round + 1))
  done
} >/dev/null 2>&1

undo() {
  # From here on, commands of the run are refused, and one that is under way undoes its change itself.
  mv "$held/$mark.sh" "$held/undoing.sh" 2>/dev/null
  for file in "$held"/firewall-*; do
    [ ! -e "$file" ] || remove_rules "\${file#"$held/firewall-"}" &
  done
  # At once, and not after slow firewalls.
  [ ! -e "$held/undo-paused" ] || . "$held/undo-paused"
  wait
  for file in "$held"/undo-*; do
    [ ! -e "$file" ] || . "$file"
  done
  rm -rf "$held"
}

has_guard() {
  guard=$(cat "$held/guard" 2>/dev/null) || { sleep 1; guard=$(cat "$held/guard" 2>/dev/null); }
  [ -n "$guard" ] && kill -0 "$guard" 2>/dev/null
}

# Ends the run that holds the host, as the end of its connection does.
end_run() {
  echo "$(cat "$held/owner" 2>/dev/null)"
  echo > "$held/end"
  round=0
  while [ -d "$held" ] && [ "$round" -lt 15 ] && has_guard; do sleep 1; round=$((round + 1)); done
  undo_left
}

undo_left() {
  for file in "$held"/*.sh; do
    [ ! -e "$file" ] || (. "$file"; undo)
  done
  rm -rf "$held"
}

# What a guard that was killed has left in a pod, where nothing else remembers it.
undo_in_pod() {
  for program in iptables ip6tables; do
    case $("$program" -w 5 -S 2>/dev/null) in *FAULTLINE*) remove_rules "$program" ;; esac
  done
  find_program
  [ -z "$pids" ] || kill -CONT $pids
}

# Holds the host for one run.
hold() {
  [ -z "$pod" ] || undo_in_pod
  if ! mkdir "$held" 2>/dev/null; then
    [ -d "$held" ] || { echo "refused cannot create $held"; exit 0; }
    if has_guard; then echo "held $(cat "$held/owner")"; exit 0; fi
    undo_left
    mkdir "$held" || exit 1
  fi
  echo $$ > "$held/guard"
  echo "$owner" > "$held/owner"
  echo "$script" > "$held/$mark.sh"
}

# ID SCRIPT: runs a command, and undoes what it has changed if the guard ended meanwhile.
answer() {
  output=$(eval "$2" 2>&1)
  status=$?
  is_held || { undo; exit; }
  IFS='
'
  set -f
  for line in $output; do printf 'out %s %s\\n' "$1" "$line"; done
  echo "done $1 $status"
}

# Reads heartbeats, which are empty lines, and commands. Reports the processes of the program when they change.
guard() {
  trap : HUP INT PIPE
  trap 'echo > "$held/end"' TERM
  exec 3<&0
  {
    while read -r id; do
      read -r beat rest < /proc/uptime
      echo "$beat" > "$held/beat"
      [ -n "$id" ] || continue
      command=
      while IFS= read -r line && [ "$line" != '#end' ]; do
        command="$command$line
"
      done
      answer "$id" "$command" </dev/null 3<&- &
    done
    ! is_held || echo > "$held/end"
  } <&3 &
  reader=$!
  exec 3<&- </dev/null
  seen=-
  read -r heard rest < /proc/uptime
  now=$heard
  # Uptimes have two decimals, so their digits are hundredths of a second.
  while [ $((\${now%.*}\${now#*.} - \${heard%.*}\${heard#*.})) -lt "\${silence}00" ] && [ ! -e "$held/end" ]; do
    find_program
    [ "$pids" = "$seen" ] || { seen=$pids; echo "program$pids"; }
    [ -z "$pod" ] || [ -n "$members" ] || { echo gone; echo > "$held/end"; break; }
    sleep 1
    read -r now rest < /proc/uptime
    # Empty while it is written.
    read -r beat rest < "$held/beat" && heard=$beat
  done
  kill -9 "$reader"
  [ -e "$held/end" ] || echo silent
  undo
  echo undone
} 2>/dev/null
`;

/** The functions with the settings of a run. `directory` and `cgroups` replace the system's paths in tests. */
export function hostFunctions(
  { mark, owner }: HostRun,
  { service = '', process = '', startCommand = '', stopCommand = '', pod = '' }: HostProcess,
  { directory = heldDirectory, cgroups = '/sys/fs/cgroup' } = {},
): string {
  const settings = {
    held: directory,
    // Seconds without a heartbeat. A pod's heartbeats pass through the API server and the kubelet, which stall on a busy node.
    silence: pod === '' ? '4' : '30',
    cgroups,
    mark,
    owner,
    service,
    // The kernel truncates process names to 15 characters.
    process: process.replaceAll(/[^,]+/g, (name) => name.trim().slice(0, 15)),
    // A simple command replaces its shell, which would otherwise wait for it.
    start: /^[\w./-]+( [^;&|\n]*)?$/.test(startCommand) ? `exec ${startCommand}` : startCommand,
    stop: stopCommand,
    // Its cgroup name may use other separators.
    pod: pod.replaceAll('-', '.'),
  };
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${quoted(value)}`);
  return `${lines.join('\n')}${functions}`;
}

export const endOfScript = '#end of script';

/** A shell script that reads another one from its input up to {@link endOfScript}, so that this can read the rest. */
export const readScript = `eval "$(while IFS= read -r line; do [ "$line" = "${endOfScript}" ] && break; printf "%s\\n" "$line"; done)"`;

/** Holds the host and guards it until its input ends. */
export function guardScript(script: string): string {
  return `script=${quoted(script)}\neval "$script"\nhold\nprint_facts\necho ready\nguard\n`;
}

/** A command for the guard. It replies with `out ID TEXT` lines, followed by `done ID STATUS`. */
export function commandLines(id: number, script: string): string {
  return `${id}\n${script}\n#end\n`;
}
