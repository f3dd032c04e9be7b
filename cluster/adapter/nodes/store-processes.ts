// Runs several processes on one node. A shell starts them, and each can be killed, started, paused and resumed separately.

import { assertionVariable } from '../../../harness/controller/observers/assertions/assertion-files.ts';
import type { Node } from '../../../harness/core/environment.ts';
import { quoted } from '../../../harness/core/process/shell.ts';
import { stateLetterFunction } from '../../../harness/core/process/state-letter.ts';
import type { ProcessAction } from '../../../harness/core/system.ts';

/** By name: each program and its arguments. */
export type StoreProcesses = Readonly<Record<string, readonly string[]>>;

/**
 * The node's first process. Its arguments alternate between names and commands. Each command runs in its own session, so
 * that a signal reaches all of its descendants. `NAME.down` marks a requested exit; any other exit stops them all, even
 * if the disk is too full to record its status. A command that records its PID too late for that does not start.
 */
const startAll = `command -v setsid >/dev/null || {
  echo 'cannot start several processes: setsid is not installed (it is part of util-linux)'
  exit 126
}
rm -f ./*.down first-end
end_all() {
  status=$(cat first-end)
  for file in ./*.pid; do kill -9 -"$(cat "$file")" 2>/dev/null; done
  exit "\${status:-1}"
}
keep() {
  starts=0
  while :; do
    starts=$((starts + 1))
    ${assertionVariable}="\${${assertionVariable}%.jsonl}-$1-$starts.jsonl" \\
      setsid sh -c 'echo "$$" >"$0.pid"; [ -e first-end ] || eval "exec $1"' "$1" "$2" >>"$1.log" 2>&1 </dev/null
    status=$?
    [ -e "$1.down" ] || break
    while [ -e "$1.down" ]; do sleep 0.1; done
  done
  (set -C; echo "$status" >first-end) 2>/dev/null || [ ! -s first-end ] || exit
  echo "$1 exited with code $status:"
  tail -n 20 "$1.log"
  kill -USR1 "$$"
}
trap end_all USR1
while [ $# -gt 0 ]; do
  keep "$1" "$2" 2>/dev/null &
  shift 2
done
wait`;

/**
 * Exits once the effect is observed. Prints `dead` if another fault has already killed the process. A process in `vfork`
 * stays in the state D until its child calls `exec`, so a child that was stopped before that has to run a little longer.
 */
const actOnOne = `${stateLetterFunction}
pid=$(cat "$2.pid")
lives() { kill -0 -"$pid" 2>/dev/null; }
stands() { read -r line <"/proc/$pid/stat" && state_letter \${line##*) } && [ "$letter" = T ]; }
[ "$1" = start ] || lives || { echo dead; exit; }
case $1 in
  kill) : >"$2.down" && kill -9 -"$pid" && while lives; do sleep 0.02; done ;;
  start) rm -f "$2.down" && until lives; do sleep 0.02; pid=$(cat "$2.pid"); done ;;
  pause) kill -STOP -"$pid" && until stands; do
    [ "$letter" != D ] || { kill -CONT -"$pid"; sleep 0.02; kill -STOP -"$pid"; }
    sleep 0.02
  done ;;
  resume) kill -CONT -"$pid" && while stands; do sleep 0.02; done ;;
esac`;

export function commandOfAll(programs: StoreProcesses): readonly string[] {
  const args = Object.entries(programs).flatMap(([name, argv]) => [name, argv.map(quoted).join(' ')]);
  return ['sh', '-c', startAll, 'programs', ...args];
}

export async function actOnProcess(node: Node, program: string, action: ProcessAction): Promise<boolean> {
  return (await node.run?.({ argv: ['sh', '-c', actOnOne, 'sh', action, program] })) !== 'dead';
}
