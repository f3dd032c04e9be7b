// The pace `turns`: after each write and each fault call, clients only read until a read succeeds, and then make one write. No write can
// thus repair a store whose reads are stuck, and the nodes' logs are equal most of the time.

import type { Call, Op, Process } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import type { NodeName } from '../../core/environment.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import {
  type Context,
  type Next,
  type OpGenerator,
  pending,
  type Thread,
} from '../../generator/generator.ts';
import { cutOffBy } from '../await-write.ts';

export interface TurnOptions {
  readonly rate: number;
  readonly nodes: readonly NodeName[];
  /** The nodes that have clients. Threads are spread over them in turn. */
  readonly servers: readonly NodeName[];
}

export interface Turn {
  /** When the lull began, and when every node is asked next. */
  readonly since: number;
  readonly roundAt: number;
  /** The threads that have yet to read, and from when on they may. */
  readonly unasked: readonly Thread[];
  readonly askAt: number;
  /** The processes that have begun a read in this lull. */
  readonly readers: readonly Process[];
  /** Its read has ended the lull, so it has found a node that serves. */
  readonly writer?: Thread;
  /** Their answers end no lull. */
  readonly cutOff: readonly NodeName[];
  /** How many more writes are followed at once by a round, which may meet a deposed leader. */
  readonly races: number;
}

/** The gap between rounds of reads is a share of the lull so far. A lease may be over in a few milliseconds. */
const roundGap = { share: 1 / 4, minMs: 4, maxMs: 1_000 };
/** How long one client's call is awaited before every node is asked. */
const soloNanos = 500 * nanosPerMs;
/** A compare-and-set may change nothing. */
const maxRaces = 4;

function lull(since: number, roundAt: number, { cutOff, races }: Pick<Turn, 'cutOff' | 'races'>): Turn {
  return { since, roundAt, unasked: [], askAt: since, readers: [], cutOff, races };
}

/** Clients are silent during a fault call. */
export const silence: Turn = lull(0, Infinity, { cutOff: [], races: 0 });

/** The workload's next result, and the turn once its call has been made. */
export function nextInTurn(
  turn: Turn,
  { workload, read }: { readonly workload: OpGenerator; readonly read: Call },
  context: Context,
  options: TurnOptions,
): readonly [Next, Turn] {
  const { time, free } = context;
  if (turn.writer !== undefined && free.includes(turn.writer))
    return [writeOn(turn.writer, workload, context), lull(time, time + soloNanos, turn)];
  if (time < turn.askAt) return [pending(workload, turn.askAt), turn];
  const isRoundDue = time >= turn.roundAt;
  const round = isRoundDue ? withRound(turn, context, options) : turn;
  const thread = round.unasked.find((each) => free.includes(each));
  if (thread === undefined) return [pending(workload, isRoundDue ? Infinity : turn.roundAt), turn];
  return [
    { kind: 'op', op: { time, thread, call: read }, rest: workload },
    { ...round, unasked: round.unasked.filter((each) => each !== thread) },
  ];
}

/** A workload's last threads are its writers. Their reads have not been refused yet, so they still begin at their own nodes. */
function withRound(turn: Turn, { time, threads }: Context, { servers }: TurnOptions): Turn {
  const { share, minMs, maxMs } = roundGap;
  const gapMs = Math.min(maxMs, Math.max(minMs, Math.round((share * (time - turn.since)) / nanosPerMs)));
  const ofEachNode = threads.filter((thread) => thread !== 'nemesis').slice(-servers.length);
  // Clients that back off may not have finished the last round.
  const unasked = [...new Set([...turn.unasked, ...ofEachNode])];
  return { ...turn, unasked, roundAt: time + gapMs * nanosPerMs };
}

/** If the workload has only reads for this thread, it takes another thread's write. */
export function writeOn(thread: Thread, workload: OpGenerator, context: Context): Next {
  const { time, threads, processOf, threadOf } = context;
  for (const asked of [thread, ...threads]) {
    const next = workload.next({ time, threads, processOf, threadOf, free: [asked] });
    if (next.kind === 'op' && !isRead(next.op.call)) return { ...next, op: { ...next.op, thread } };
  }
  return workload.next(context);
}

export function turnAfter(turn: Turn, op: Op, { time, threadOf }: Context, options: TurnOptions): Turn {
  const { process, type, node = '' } = op;
  if (process === 'nemesis') {
    const cutOff = cutOffBy(op, options.nodes);
    return type === 'invoke'
      ? silence
      : lull(time, time, { cutOff, races: cutOff.length > 0 ? maxRaces : 0 });
  }
  if (turn === silence) return turn;
  const { readers, cutOff, races } = turn;
  if (isRead(op)) {
    if (type === 'invoke') return { ...turn, readers: [...new Set([...readers, process])] };
    const endsLull = type === 'ok' && readers.includes(process) && !cutOff.includes(node);
    return endsLull ? { writer: threadOf(process), ...turn } : turn;
  }
  if (type === 'invoke') return turn;
  if (races > 0) return lull(time, time, { cutOff, races: races - 1 });
  // The pause comes before the read, so that a snapshot in the background falls into it.
  const askAt = time + Math.ceil(2_000 / options.rate) * nanosPerMs;
  return { ...lull(time, askAt + soloNanos, turn), unasked: [threadOf(process)], askAt };
}
