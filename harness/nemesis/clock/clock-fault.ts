// Skews and resets node clocks. Each change is verified by reading the clock from the process under test, and the
// controller's own clock is checked at the same time.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Node, NodeName } from '../../core/environment.ts';
import type { Random, Stream } from '../../core/random.ts';
import { elapsedMs, nanosPerMs } from '../../core/time/clock.ts';
import { chooseNodes } from '../choose-nodes.ts';
import { callKey, type FaultContext, type FaultType, nodeNames, recordIntent } from '../fault-context.ts';
import { type Injection, scheduled } from '../fault-schedule.ts';
import { steadyIntervalMs } from '../interval.ts';
import { type FaultDescription, type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { type Details, failed, joinOutcomes, joinReasons, type NodeOutcome } from '../outcomes.ts';
import { requireCapability } from '../require-capability.ts';
import { type ClockCall, drawBump, drawRate, drawStrobe, parseClockCall } from './clock-amounts.ts';
import { type ClockReading, readClock } from './clock-reading.ts';
import { observeStrobe } from './clock-strobe.ts';

/** A reading may differ from the expected value by this much, plus its round trip. */
const TOLERANCE_MS = 100;
/** The clock error that is tolerated after a reset. */
const RESET_TOLERANCE_MS = 50;
/** A change may take a moment to become visible. */
const MAX_READINGS = 3;
const READING_INTERVAL_MS = 200;
/** The longest wait until a wrong rate is measurable. */
const MAX_WAIT_MS = 15_000;
/** The longest strobe, with the readings before and after it. */
const TIMEOUT_MS = 75_000;

interface Expected {
  readonly amounts?: Details;
  /** The reading on which the expected offset is based. */
  readonly before?: ClockReading;
  readonly expectedMs: (at: number) => number;
  readonly describeError: (errorMs: number) => string;
}

/**
 * The description's band defines the call names. An injection takes targets, or `{targets, byMs?, strobe?, rate?}` for a
 * fixed amount; otherwise each node gets a random amount. The heal takes targets, and defaults to all nodes.
 */
export function clockFault(description: FaultDescription, injections: readonly Injection[]): FaultType {
  const { from, to } = description.band;
  const [heal = ''] = to;
  return {
    description,
    make(context) {
      const stream = context.stream.fork(`nemesis/${description.name}`);
      const clocks = new NodeClocks(context, heal, stream);
      return {
        ...description,
        nemesis: {
          fs: [...from, ...to],
          timeoutMs: TIMEOUT_MS,
          restoreOrder: restoreOrder.clocks,
          async invoke({ f, value }, signal) {
            const call = parseClockCall(value ?? (f === heal ? 'all' : undefined));
            if (call !== undefined) return clocks.perform(f, call, signal);
            return failed(`expected targets or an amount, but got ${JSON.stringify(value)}`);
          },
          restore: () => clocks.restore(),
        },
        ...scheduled(context, stream, injections, { f: heal, value: 'all' }),
      };
    },
  };
}

class NodeClocks {
  readonly #context: FaultContext;
  readonly #heal: string;
  readonly #stream: Stream;
  /** The current rate of each clock that was changed and not yet confirmed to be reset. */
  readonly #changed = new Map<NodeName, number>();
  #invocations = 0;

  constructor(context: FaultContext, heal: string, stream: Stream) {
    this.#context = context;
    this.#heal = heal;
    this.#stream = stream;
  }

  async restore(): Promise<FaultOutcome> {
    const outcome = await this.perform(this.#heal, { targets: 'all' }, new AbortController().signal);
    // This is the last chance to reset a clock.
    return this.#changed.size > 0 ? { ...outcome, status: 'failed' } : outcome;
  }

  async perform(f: string, call: ClockCall, signal: AbortSignal): Promise<FaultOutcome> {
    const startedAt = this.#context.timer.now();
    const draws = this.#stream.fork('harm').fork(callKey(this.#context, this.#invocations++));
    const { nodes: targets, ...choice } = await chooseNodes(
      this.#context,
      call.targets,
      draws.source(),
      signal,
      this.#preferredNodes(f, call),
    );
    const refused = f === this.#heal ? undefined : await recordIntent(this.#context, { f, targets });
    if (refused !== undefined) return refused;
    const seen = await Promise.all(
      this.#context.environment.nodes.map(async (node) => {
        const isTarget = targets.includes(node.name);
        const outcome = isTarget ? await this.#actOn(node, f, call, draws, signal) : undefined;
        const reading = await readClock(this.#context, node, signal).catch(() => undefined);
        return { name: node.name, outcome, reading };
      }),
    );
    const outcomes = seen.flatMap(({ name, outcome }) => (outcome ? [[name, outcome] as const] : []));
    const offsets = seen.flatMap(({ name, reading }) =>
      reading ? [[name, Math.round(reading.offsetMs) / 1000] as const] : [],
    );
    return {
      ...this.#combine(f, outcomes),
      evidence: {
        targets,
        ...choice,
        nodes: Object.fromEntries(outcomes),
        'clock-offsets': Object.fromEntries(offsets),
        ms: elapsedMs(this.#context.timer, startedAt),
      },
    };
  }

  /** A paused leader cannot say that it leads, so if no other node does, a jump for the leader goes to a paused one. */
  #preferredNodes(f: string, { targets }: ClockCall): (node: NodeName) => boolean {
    const { nodeStates, environment } = this.#context;
    const isPaused = (node: NodeName): boolean => nodeStates.state(node) === 'paused';
    const wantsPaused =
      f === 'bump-clock' && targets === 'primaries' && nodeNames(environment).some(isPaused);
    return wantsPaused ? isPaused : (node) => nodeStates.state(node) === 'running';
  }

  async #actOn(
    node: Node,
    f: string,
    call: ClockCall,
    draws: Stream,
    signal: AbortSignal,
  ): Promise<NodeOutcome> {
    try {
      const state = await node.state();
      this.#context.nodeStates.observe(node.name, state);
      // A paused process would miss a strobe or a wrong rate, but sees a jump once it resumes.
      const wouldNotice = state === 'running' || (state === 'paused' && f === 'bump-clock');
      if (!wouldNotice && f !== this.#heal) return { status: 'skipped', reason: `it is ${state}` };
      const obstacle = this.#context.nodeStates.outOfReach(node.name);
      if (obstacle !== undefined) return { status: 'skipped', reason: obstacle };
      if (signal.aborted) return { status: 'skipped', reason: 'interrupted' };
      if (f === this.#heal) return await this.#reset(node, signal);
      const random = draws.fork(node.name).source();
      if (f === 'bump-clock') return await this.#bump(node, call.byMs ?? drawBump(random), signal);
      if (f === 'strobe-clock') return await this.#strobe(node, call, random, signal);
      return await this.#setRate(node, f, call.rate ?? drawRate(random), signal);
    } catch (error) {
      return { status: 'failed', reason: errorMessage(error) };
    }
  }

  async #bump(node: Node, byMs: number, signal: AbortSignal): Promise<NodeOutcome> {
    const before = await readClock(this.#context, node, signal);
    this.#markChanged(node.name);
    await requireCapability(node, 'clock').bump(byMs);
    return this.#confirm(node, signal, {
      amounts: { byMs },
      before,
      expectedMs: (at) => this.#extrapolate(node.name, before, at) + byMs,
      describeError: (errorMs) =>
        `bumped by ${byMs} ms, but the clock then read ${errorMs} ms off the expected time`,
    });
  }

  /**
   * A wrong rate moves the clock gradually, so this waits until the difference is measurable. The wall clock always gets the rate
   * too, and is the one that is read back.
   */
  async #setRate(node: Node, f: string, rate: number, signal: AbortSignal): Promise<NodeOutcome> {
    const clock = requireCapability(node, 'clock');
    this.#markChanged(node.name);
    if (f === 'rate-monotonic') {
      if (clock.setMonotonicRate === undefined)
        return { status: 'failed', reason: "this environment cannot change the monotonic clock's rate" };
      await clock.setMonotonicRate(rate);
    }
    await clock.setRate(rate);
    this.#markChanged(node.name, rate);
    const first = await readClock(this.#context, node, signal);
    const measurableMs = 4 * (TOLERANCE_MS + first.roundTripMs);
    await this.#context.timer.sleep(Math.min(MAX_WAIT_MS, measurableMs / Math.abs(rate - 1)), signal);
    return this.#confirm(node, signal, {
      amounts: { rate },
      before: first,
      expectedMs: (at) => this.#extrapolate(node.name, first, at),
      describeError: (errorMs) => `at rate ${rate}, its clock is ${errorMs} ms off the expected time`,
    });
  }

  async #strobe(node: Node, call: ClockCall, random: Random, signal: AbortSignal): Promise<NodeOutcome> {
    // The expected time between the jumps would be unknown.
    if (this.#rateOf(node.name) !== 1)
      return { status: 'skipped', reason: 'its clock is running at the wrong rate' };
    const { pace, firstFailover } = this.#context;
    const amounts = call.strobe ?? drawStrobe(random, steadyIntervalMs({ ...pace, firstFailover }));
    const before = await readClock(this.#context, node, signal);
    this.#markChanged(node.name);
    const seen = await observeStrobe(this.#context, node, amounts, random, signal, {
      expectedMs: (at) => this.#extrapolate(node.name, before, at),
      toleranceMs: (reading) => TOLERANCE_MS + before.roundTripMs + reading.roundTripMs,
    });
    return { ...seen, ...amounts };
  }

  async #reset(node: Node, signal: AbortSignal): Promise<NodeOutcome> {
    await requireCapability(node, 'clock').reset();
    const outcome = await this.#confirm(node, signal, {
      expectedMs: () => 0,
      describeError: (errorMs) => `reset, but still ${errorMs} ms off`,
    });
    if (outcome.status === 'failed' || this.#changed.delete(node.name)) return outcome;
    return { ...outcome, status: 'skipped', reason: 'its clock was not changed' };
  }

  async #confirm(
    node: Node,
    signal: AbortSignal,
    { amounts, before, expectedMs, describeError }: Expected,
  ): Promise<NodeOutcome> {
    for (let readings = 1; ; readings++) {
      const { offsetMs, roundTripMs, by, at } = await readClock(this.#context, node, signal);
      const errorMs = offsetMs - expectedMs(at);
      const toleranceMs = before === undefined ? RESET_TOLERANCE_MS : TOLERANCE_MS + before.roundTripMs;
      const seen = {
        ...amounts,
        offsetMs: Math.round(offsetMs),
        roundTripMs: Math.round(roundTripMs * 10) / 10,
        'read by': by,
      };
      if (Math.abs(errorMs) <= toleranceMs + roundTripMs) return { status: 'applied', ...seen };
      if (readings === MAX_READINGS || signal.aborted)
        return { status: 'failed', reason: describeError(Math.round(errorMs)), ...seen };
      await this.#context.timer.sleep(READING_INTERVAL_MS, signal);
    }
  }

  /** The offset at a later time, from a reading and the rate of the clock. */
  #extrapolate(name: NodeName, since: ClockReading, at: number): number {
    return since.offsetMs + ((at - since.at) / nanosPerMs) * (this.#rateOf(name) - 1);
  }

  /** Called before the change, so that a half-done one is reset as well. */
  #markChanged(name: NodeName, rate = this.#rateOf(name)): void {
    this.#changed.set(name, rate);
  }

  #rateOf(name: NodeName): number {
    return this.#changed.get(name) ?? 1;
  }

  /** A heal that could not reach every skewed clock counts as skipped, since the fault is still active. */
  #combine(f: string, outcomes: readonly (readonly [NodeName, NodeOutcome])[]) {
    const joined = joinOutcomes(outcomes);
    const stillSkewed = outcomes.filter(
      ([name, { status }]) => status === 'skipped' && this.#changed.has(name),
    );
    if (f !== this.#heal || stillSkewed.length === 0 || joined.status === 'failed') return joined;
    return { status: 'skipped' as const, reason: `still skewed: ${joinReasons(stillSkewed, 'skipped')}` };
  }
}
