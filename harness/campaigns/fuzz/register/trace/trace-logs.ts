// Traces how log entries are appended, committed, truncated or replaced. Clients cannot observe this, and most bugs are here.

import type { Effects, Entry, Index } from '../../../../../cluster/built-in/raft/messages.ts';
import type { Raft } from '../../../../../cluster/built-in/raft/raft.ts';
import type { ColumnTrace, Row } from '../../../../../cluster/built-in/simulator/trace/column-trace.ts';
import type { Machine } from '../../../../../cluster/built-in/simulator/world/machine.ts';
import type { World } from '../../../../../cluster/built-in/simulator/world/world.ts';
import { decodeCommand } from '../../../../../cluster/built-in/state-machine/command.ts';
import { describeCommand, describeRange } from './describe-calls.ts';

/** An entry that is committed within this time gets one row instead of two. */
const soonUs = 60_000;

/** Traces log changes from now on. */
export function traceLogs(world: World, trace: ColumnTrace): void {
  /** Rows of entries that leaders appended, by node, term and index. */
  const appended = new Map<string, Row>();
  /** Index of the first entry with a command, by session and sequence number. */
  const firstOf = new Map<string, Index>();

  /** With the earlier entry of a command that a client has sent again. */
  const entryText = ({ index, term, data, membership }: Entry): { text: string; isTypical: boolean } => {
    if (membership !== undefined) {
      const { voters, outgoing } = membership;
      const old = outgoing === undefined ? '' : `${outgoing.join(', ')} and `;
      return { text: `entry ${index}, voters ${old}${voters.join(', ')}`, isTypical: false };
    }
    if (data === '') return { text: `entry ${index}, no-op of term ${term}`, isTypical: true };
    const command = decodeCommand(data);
    const text = `entry ${index}, ${describeCommand(command)}`;
    const name = command.op === 'once' ? `${command.session} ${command.sequence}` : `entry ${index}`;
    const first = firstOf.get(name) ?? index;
    firstOf.set(name, first);
    if (first === index) return { text, isTypical: true };
    return { text: `${text} (retry of the command in entry ${first})`, isTypical: false };
  };

  const leads = (name: string, term: number, { persist, apply }: Effects): void => {
    for (const entry of persist?.append ?? [])
      appended.set(`${name} ${term} ${entry.index}`, trace.add(name, `appends ${entryText(entry).text}`));
    for (const entry of apply) {
      const row = appended.get(`${name} ${term} ${entry.index}`);
      if (row !== undefined && world.time.nowUs - row.atUs < soonUs) {
        row.isDropped = true;
        if (entry.data === '' && entry.membership === undefined) continue;
      }
      const { text, isTypical } = entryText(entry);
      const holders = world.machines.filter((machine) => has(machine, entry)).map((machine) => machine.name);
      trace.add(name, `commits ${text} (on ${holders.join(', ')})`, isTypical);
    }
  };

  const follows = (name: string, { persist, restore, apply }: Effects, lastBefore: Index): void => {
    const from = persist?.truncateFrom;
    if (restore !== undefined) trace.add(name, `installs a snapshot of ${describeRange(1, restore.index)}`);
    else if (from !== undefined && from <= lastBefore)
      trace.add(name, `truncates ${describeRange(from, lastBefore)}, which conflict with the leader's log`);
    for (const entry of apply)
      if (entry.data !== '') trace.add(name, `applies ${entryText(entry).text}`, true);
  };

  const followed = new Map<string, Raft>();
  /** Written after the event, so that these rows follow the row with the node's new role. */
  const steps: (() => void)[] = [];
  world.observe(({ name, watched }) => {
    for (const write of steps.splice(0)) write();
    const raft = watched?.replica?.raft;
    if (raft === undefined || followed.get(name) === raft) return;
    followed.set(name, raft);
    const step = raft.step.bind(raft);
    raft.step = (now, input, leaseNow) => {
      const { lastIndex } = raft;
      const effects = step(now, input, leaseNow);
      const { role, term } = raft;
      steps.push(() => {
        if (input.kind === 'compact')
          trace.add(name, `takes a snapshot of ${describeRange(1, input.index)}`, true);
        if (input.kind === 'transfer') trace.add(name, 'starts a leadership transfer');
        if (role === 'leader') leads(name, term, effects);
        else follows(name, effects, lastIndex);
      });
      return effects;
    };
  });
}

/** The node's log as in figure 7 of the Raft paper: the terms of its entries. */
export function describeLog(machine: Machine): string {
  const replica = machine.watched?.replica;
  if (replica === undefined) return 'is down';
  const { raft, applied, snapshotIndex } = replica;
  const parts: string[] = [];
  let [from, to] = [raft.lastIndex, raft.lastIndex];
  for (; from > snapshotIndex; from--) {
    const term = raft.markOf(from)?.term;
    if (term === raft.markOf(from - 1)?.term && from - 1 > snapshotIndex) continue;
    parts.unshift(`${describeRange(from, to)} of term ${term ?? 'unknown'}`);
    to = from - 1;
  }
  if (snapshotIndex > 0) parts.unshift(`snapshot of ${describeRange(1, snapshotIndex)}`);
  return `log: ${parts.length === 0 ? 'empty' : parts.join(', ')}; applied: ${applied}`;
}

function has({ watched }: Machine, { index, term }: Entry): boolean {
  const replica = watched?.replica;
  if (replica === undefined) return false;
  const mark = replica.raft.markOf(index);
  // Entries covered by a snapshot are no longer in the log.
  return mark === undefined ? replica.applied >= index : mark.term === term;
}
