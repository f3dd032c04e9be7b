// A run's faults, phases, laps and exits in time, built once from its history. Pure.

import { hears } from '../../../checkers/faults/connectivity.ts';
import { affectedNodes } from '../../../checkers/faults/fault-effects.ts';
import { type NodeEvidence } from '../../../checkers/faults/fault-record.ts';
import { callBegunBy, type FaultCall, faultCalls } from '../../../checkers/faults/fault-spans.ts';
import { awaitLeaderCall, lapValue } from '../../../checkers/faults/liveness.ts';
import { type FaultOfNode, nodeFaults } from '../../../checkers/faults/node-faults.ts';
import type { History } from '../../../checkers/history/history.ts';
import { type Op } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import type { NodeName } from '../../core/environment.ts';
import { slowDiskFaults } from '../../facts/disk-faults.ts';
import type { JudgedPlan, RecordedExit } from '../../facts/recorded-facts.ts';

const nanosPerMs = 1e6;
const minBaselineEvents = 100;

export type Disruption = Pick<FaultOfNode, 'fault' | 'node' | 'from' | 'to'>;

/** The calls that completed between two indexes of the history, and what the running test knew then. */
export interface Lap {
  readonly from: number;
  readonly to: number;
  /** The nodes that have crashed, or need not come back. */
  readonly gone: readonly NodeName[];
  /** It follows the quiet time. */
  readonly isLate: boolean;
  /** How many laps, up to this one, began after the recovery timeout. Absent if none did. */
  readonly sampledLaps?: number;
  /** The recovery timeout, if the wait failed with this lap. */
  readonly timeoutMs?: number;
}

export class Timeline {
  readonly history: History;
  readonly calls: readonly FaultCall[];
  /** Where all faults had been healed; Infinity if the run did not get that far. */
  readonly healIndex: number = Infinity;
  readonly #plan: JudgedPlan;
  readonly #exits: readonly RecordedExit[];
  readonly #marks = new Map<unknown, number>();
  readonly #disruptions = new Map<string, readonly Disruption[]>();

  constructor(history: History, plan: JudgedPlan, exits: readonly RecordedExit[]) {
    [this.history, this.calls, this.#plan, this.#exits] = [history, faultCalls(history), plan, exits];
    for (let index = history.length - 1; index >= 0; index--) {
      if (!history.isNemesis(index) || history.type(index) !== 'invoke') continue;
      if (history.f(index) === 'phase') this.#marks.set(history.value(index), index);
      if (history.f(index) === awaitLeaderCall) this.healIndex = index;
    }
  }

  /** Where a phase such as `main` or `recheck` begins; Infinity if the run has none. */
  indexOf(phase: string): number {
    return this.#marks.get(phase) ?? Infinity;
  }

  timeOf(phase: string): number {
    return this.#timeAt(this.indexOf(phase));
  }

  #timeAt(index = Infinity): number {
    return index === Infinity ? index : this.history.time(index);
  }

  /** Where the calls end with which laps are compared. After a warm-up with few calls, those before the first fault count too. */
  get baselineEnd(): number {
    const firstFault = this.calls.find(({ f }) => f !== 'phase')?.index ?? Infinity;
    return Math.max(this.indexOf('main'), Math.min(firstFault, this.healIndex, minBaselineEvents));
  }

  get firstExitAt(): number {
    return this.#exits.find(({ at }) => at !== undefined)?.at ?? Infinity;
  }

  #isProgress(index: number): boolean {
    return this.history.type(index) === 'ok' && !!this.#plan.progressCalls?.includes(this.history.f(index));
  }

  /** When the last write before this index succeeded; -Infinity if none has. */
  lastWriteAt(before: number): number {
    for (let index = before - 1; index >= 0; index--)
      if (this.#isProgress(index) && !isRead(this.history.op(index), [])) return this.#timeAt(index);
    return -Infinity;
  }

  /** The completions of the writes that began and ended between these indexes, with any outcome. */
  writesBetween(from: number, to: number): readonly Op[] {
    const { history } = this;
    const writes: Op[] = [];
    for (let index = from; index < to; index++) {
      const invocation = history.partner(index);
      if (invocation < from || invocation > index || !this.#plan.progressCalls?.includes(history.f(index)))
        continue;
      if (!isRead(history.op(invocation), [])) writes.push(history.op(index));
    }
    return writes;
  }

  /** For how long the healed cluster had accepted no write when its history ended. 0 if it never had, or the final phase has begun. */
  get stalledAtEndMs(): number {
    const { length } = this.history;
    const lastWriteAt = this.indexOf('final') === Infinity ? this.lastWriteAt(length) : -Infinity;
    const since = lastWriteAt === -Infinity ? Infinity : Math.max(lastWriteAt, this.#timeAt(this.healIndex));
    return since === Infinity ? 0 : (this.#timeAt(length - 1) - since) / nanosPerMs;
  }

  lapAt(from: number, facts: Omit<Lap, 'from' | 'isLate'>): Lap {
    return { ...facts, from, isLate: from > this.indexOf('recheck') };
  }

  /** The laps with which a wait ended after its timeout. */
  get lastLaps(): readonly Lap[] {
    return this.#laps.flatMap(({ index, outcome: { evidence } }) =>
      evidence.sampledLaps === undefined ? [] : this.lapAt(index, Object(evidence)),
    );
  }

  get #laps(): readonly FaultCall[] {
    return this.calls.filter(({ index }) => this.history.value(index) === lapValue);
  }

  /** Where the laps of one wait begin, up to this one. */
  lapStarts({ from, isLate }: Lap): readonly number[] {
    const since = isLate ? this.indexOf('recheck') : 0;
    return [...this.#laps.map(({ index }) => index).filter((index) => since < index && index < from), from];
  }

  /** Where the laps after the recovery timeout begin, up to this one. */
  sampleStart(lap: Lap): number {
    return this.lapStarts(lap).at(-(lap.sampledLaps ?? 1)) ?? lap.from;
  }

  /** When the recovery timeout began for this lap. For a stall, each successful write starts it again. */
  recoveringSince({ from, isLate }: Lap, isStall: boolean): number {
    const firstLate = this.calls.find(({ index }) => index > this.indexOf('recheck'))?.index ?? from;
    return Math.max(this.#timeAt(isLate ? firstLate : this.healIndex), isStall ? this.lastWriteAt(from) : 0);
  }

  /** Whether the run made any call of a fault, with or without an effect. */
  get hasFaults(): boolean {
    return this.calls.some(({ f }) =>
      this.#plan.faults.some(({ from }) => from.includes(callBegunBy(f) ?? f)),
    );
  }

  /** Every exit but the completion of a job disturbs a system as a fault does. */
  get isDisturbed(): boolean {
    return (
      this.hasFaults ||
      this.#exits.some(({ at, mayBeJob, code }) => at !== undefined && !(mayBeJob && code === 0))
    );
  }

  /** The node that led after the last heal, if more than the traffic shows that. */
  get finalLeader(): NodeName | undefined {
    const { leader, leaderBasis } =
      this.calls.findLast(({ f }) => f === awaitLeaderCall)?.outcome.evidence ?? {};
    return leaderBasis === 'traffic' ? undefined : leader;
  }

  /** Such as `disk-full on db`, if one of these faults ever affected one of these nodes. */
  firstHit(faults: readonly string[], nodes: readonly NodeName[]): string | undefined {
    for (const band of this.#plan.faults.filter(({ name }) => faults.includes(name))) {
      const node = affectedNodes(this.calls, band).find((each) => nodes.includes(each));
      if (node !== undefined) return `${band.name} on ${node}`;
    }
    return undefined;
  }

  nodesHitBy(fault: string): readonly NodeName[] {
    return this.#plan.faults.flatMap((band) => (band.name === fault ? affectedNodes(this.calls, band) : []));
  }

  /** Whether a write began and succeeded on one of these nodes while `absent` was certainly not running. */
  hasServedWithout(absent: NodeName, nodes: readonly NodeName[]): boolean {
    const downtimes = this.#downtimes(absent);
    for (let index = 0; index < this.history.length; index++) {
      if (!this.#isProgress(index) || !nodes.includes(this.history.node(index) ?? '')) continue;
      const [began, ended] = [this.#timeAt(this.history.partner(index)), this.#timeAt(index)];
      if (downtimes.some(({ from, to }) => from <= began && ended <= to)) return true;
    }
    return false;
  }

  #downtimes(node: NodeName): readonly Pick<Disruption, 'from' | 'to'>[] {
    const timeOf = this.#timeAt.bind(this);
    const stops = nodeFaults(this.history, this.#plan.faults, [node], Infinity)
      .filter(({ kind, isConfirmed }) => isConfirmed && (kind === 'dead' || kind === 'paused'))
      .map(({ appliedIndex, healIndex }) => ({ from: timeOf(appliedIndex), to: timeOf(healIndex) }));
    const afterExits = this.#exits.flatMap(({ node: exited, at, isSupervised }) => {
      if (exited !== node || at === undefined || isSupervised === true) return [];
      const isUp = (call: FaultCall) => timeOf(call.completion) > at && sightOf(call, node).now === 'running';
      return { from: at, to: timeOf(this.calls.find(isUp)?.index) };
    });
    // A damaged node stays down while the others converge. Half of that wait leaves a margin for the steps around it.
    const waits = this.calls.flatMap((call) => {
      const { ms, readyMs, othersLeftAloneMs: waitMs } = sightOf(call, node);
      if (ms === undefined || readyMs === undefined || waitMs === undefined) return [];
      const startedAt = timeOf(call.index) + (ms - readyMs) * nanosPerMs;
      return { from: startedAt - 0.75 * waitMs * nanosPerMs, to: startedAt - 0.25 * waitMs * nanosPerMs };
    });
    return [...stops, ...afterExits, ...waits];
  }

  /** The faults on the used nodes, on the links among them and their user, and those that delay the user itself. A fault that is still active never ends. */
  disruptions(user: NodeName, used: readonly NodeName[]): readonly Disruption[] {
    const key = JSON.stringify([user, used]);
    return this.#disruptions.getOrInsertComputed(key, () => this.#findDisruptions(user, used));
  }

  #findDisruptions(user: NodeName, used: readonly NodeName[]): readonly Disruption[] {
    const { history } = this;
    const calls = new Map(this.calls.map((call) => [call.index, call]));
    const group = [...new Set([...used, user])];
    const hasMember = (side: readonly NodeName[]) => group.some((each) => side.includes(each));
    const isFelt = ({ node, kind, fault, startIndex }: FaultOfNode): boolean => {
      const evidence = calls.get(startIndex)?.outcome.evidence ?? {};
      if (evidence.grudge) return group.some((sender) => !hears(evidence, node, sender));
      if (evidence.between) return evidence.between.filter(hasMember).length > 1;
      return used.includes(node) || (kind === 'links' && used.length > 0) || isDelay(kind, fault);
    };
    const upgrades = this.calls.flatMap(({ index, completion, outcome: { evidence } }) => {
      const { version, targets = [] } = evidence;
      const span = { fault: 'upgrade', from: history.time(index), to: history.time(completion) };
      const changed = version === undefined ? [] : targets;
      return used.flatMap((node) => (changed.includes(node) ? { ...span, node } : []));
    });
    return [...nodeFaults(history, this.#plan.faults, group, Infinity).filter(isFelt), ...upgrades];
  }
}

function sightOf({ outcome }: FaultCall, node: NodeName): NodeEvidence {
  return outcome.evidence.nodes?.[node] ?? {};
}

/** To a node that is held up, or whose clock jumps, its leases and requests have timed out. */
function isDelay(kind: FaultOfNode['kind'], fault: string): boolean {
  return ['paused', 'clock'].includes(kind) || ['slow-cpu', 'slow-thread', ...slowDiskFaults].includes(fault);
}
