// The CPU time of a process and its descendants, from /proc. Linux only.

import { readdirSync, readFileSync } from 'node:fs';

/** USER_HZ is 100 on every architecture that Node.js supports. */
const msPerTick = 10;

/** Includes descendants that have exited and were waited for. 0 if the process is gone. */
export function treeCpuMs(root: number): number {
  const children = new Map<number, number[]>();
  const ticks = new Map<number, number>();
  for (const name of readdirSync('/proc')) {
    const fields = /^\d+$/.test(name) ? statFields(name) : undefined;
    if (fields === undefined) continue;
    const [pid, parent] = [Number(name), Number(fields[1])];
    children.set(parent, [...(children.get(parent) ?? []), pid]);
    // utime, stime, cutime and cstime, see proc(5).
    ticks.set(
      pid,
      fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0),
    );
  }
  const total = (pid: number): number =>
    (children.get(pid) ?? []).reduce((sum, child) => sum + total(child), ticks.get(pid) ?? 0);
  return total(root) * msPerTick;
}

/** The fields after the process name, which may contain spaces. Undefined if the process has just exited. */
function statFields(pid: string): readonly string[] | undefined {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return text.slice(text.lastIndexOf(')') + 2).split(' ');
  } catch {
    return undefined;
  }
}
