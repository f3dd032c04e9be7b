// Shell scripts that read or change the state of a node's processes. They run in the node's
// container only.

import type { ProcessState, Signal } from '../environment.ts';
import { stateLetterFunction } from './state-letter.ts';

/**
 * Sets `pids` to the node's processes, and `letters` to their states. They are identified by session: the machine's shell
 * and `docker exec` commands have other sessions, whose leaders have no parent in the container. Reads /proc, since images
 * may lack `ps`.
 */
const findProcessesFunction = `${stateLetterFunction}
find_program() {
  others=' ' pids= letters=
  for stat in /proc/[0-9]*/stat; do
    read -r line < "$stat" || continue
    set -- \${line##*) }
    [ "$2" != 0 ] || others="$others$4 "
  done
  for stat in /proc/[0-9]*/stat; do
    read -r line < "$stat" || continue
    set -- \${line##*) }
    case $others in *" $4 "*) continue ;; esac
    case $1 in Z|X) continue ;; esac
    state_letter "$@"
    stat=\${stat#/proc/} letters=$letters$letter
    pids="$pids \${stat%/stat}"
  done
} 2>/dev/null
`;

/** A script that prints the state. */
export const stateScript = `${findProcessesFunction}find_program
echo "$letters"`;

export function parseState(output: string): ProcessState {
  const found = output.trim();
  if (found === '') return 'dead';
  return /^T+$/.test(found) ? 'paused' : 'running';
}

/** The state letters that show that a signal took effect. Exited processes have none. */
const lettersAfterSignal: Readonly<Record<Signal, string>> = {
  SIGKILL: '',
  SIGTERM: '',
  SIGINT: '',
  SIGSTOP: 'T',
  SIGCONT: '[!T]',
};

/** An image's STOPSIGNAL. The first process gets it instead, and the others are signaled once that has exited. */
interface StopSignal {
  readonly signal: number;
  readonly pid: number;
}

/**
 * A script that signals all of the node's processes, then any that started in the meantime, waits up to `timeoutMs` for the
 * effect, and prints the state. This lets a process run further commands while it shuts down.
 */
export function signalScript(signal: Signal, timeoutMs: number, stop?: StopSignal): string {
  const rounds = Math.ceil(timeoutMs / 20);
  return `${findProcessesFunction}find_program
[ -n "$pids" ] || exit 1
round=0 sent=' '
${stop === undefined ? '' : `kill -${stop.signal} ${stop.pid} 2>/dev/null && sent=' ${stop.pid} '`}
while [ $round -lt ${rounds} ]; do
  fresh= waits=
  for pid in $pids; do
    letter=\${letters%"\${letters#?}"} letters=\${letters#?}
    case $letter in ${lettersAfterSignal[signal] || "''"}) continue ;; esac
    case $sent in *" $pid "*) waits=yes ;; *) fresh="$fresh $pid" ;; esac
  done
  [ -n "$waits$fresh" ] || break
  if [ -z "$waits" ]; then
    kill -${signal.slice(3)} $fresh 2>/dev/null
    sent="$sent$fresh "
  else
    sleep 0.02
  fi
  round=$((round + 1))
  find_program
done
find_program
echo "$letters"`;
}
