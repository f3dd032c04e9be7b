// Suggests machine overload, or a stall of the controller, as a possible cause when a run fails or is inconclusive.

import { availableParallelism, loadavg } from 'node:os';
import { plural } from '../../../checkers/plural.ts';
import type { HarnessProblem } from '../../api/run.ts';

/** Runnable processes per CPU. The checkers and the cluster of a typical run stay below this. */
const max = 4;

/** The load in words; undefined if the CPUs can keep up. `load` is the one-minute load average. */
export function overload(
  load: number = loadavg()[0] ?? 0,
  cpuCount: number = availableParallelism(),
): string | undefined {
  if (load < max * cpuCount) return undefined;
  return `this machine is overloaded (load ${Math.round(load)} on ${plural(cpuCount, 'CPU')})`;
}

/** Errors of the operating system that a busy CPU cannot cause, by their codes and as other programs print them. */
const resourceError =
  /\b(?:ENOSPC|EDQUOT|EROFS|EFBIG|EIO|EMFILE|ENFILE)\b|no space left on device|disk quota exceeded|read-only file system|too many open files/i;

/** Undefined if a problem already shows its cause. */
export function overloadNote(
  found: string | undefined,
  problems: readonly HarnessProblem[] = [],
): string | undefined {
  const texts = problems.flatMap(({ message, log = [] }) => [message, ...log]);
  if (texts.some((text) => resourceError.test(text))) return undefined;
  return found && `${found}, which may be the cause; stop other processes, or use fewer --nodes or --env sim`;
}

/** The shortest timeout of a fault, that of SIGSTOP. */
const minStallMs = 2_000;

/** `longestMs`: the longest stall of the event loop during the operations. Undefined if it cannot have caused a timeout. */
export function stallNote(longestMs = 0): string | undefined {
  if (longestMs < minStallMs) return undefined;
  return `the harness stalled for ${Math.round(longestMs / 1_000)} s, which may be the cause; this happens if its process is stopped, its machine sleeps, or the adapter blocks the event loop`;
}
