// Settings that vary a test from some time on: a fixed list of fault calls, stopped clients and keys, and new seeds. In a
// simulation, everything before that time stays identical. All times are milliseconds in the history.

import * as v from 'valibot';
import { isAimedAt } from '../../../checkers/coverage/named-targets.ts';
import { evidenceIn } from '../../../checkers/faults/fault-record.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { defined } from '../../core/defined.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { UsageError } from '../../core/errors.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { awaitWriteCall } from '../../nemesis/await-write.ts';
import { callName, callValue, checkTriggerNodes } from '../../nemesis/call-targets.ts';
import { triggerTarget } from '../../nemesis/targets.ts';
import { faultSequence, type TimedCall, timedFaults } from '../../scenario/listed-steps.ts';
import type { Script } from '../../scenario/script.ts';
import { parseJsonc } from '../config/parse-jsonc.ts';
import type { SavedConfig } from '../config/saved-config.ts';
import type { TestConfig } from '../config/test-config.ts';
import { durationMs } from '../flags/duration.ts';
import { parseSeed } from '../settings/value-types.ts';
import { type RecordedCall } from './fault-recording.ts';
import { triggerShape } from './saved-finding.ts';
import { simulatedWarmUpMs } from './simulated-timing.ts';

/**
 * The nemesis's calls in the main phase, exactly as they were invoked, including those that had no effect. `tickNanos` is the
 * resolution of the controller's timers.
 */
export function invokedFaultCalls(history: History, tickNanos = nanosPerMs): readonly RecordedCall[] {
  const calls: RecordedCall[] = [];
  let isMain = false;
  for (let index = 0; index < history.length; index++) {
    if (!history.isNemesis(index) || history.type(index) !== 'invoke') continue;
    const [f, value] = [history.f(index), history.value(index)];
    if (f === 'phase') isMain = value === 'main';
    else if (isMain) {
      const completion = history.partner(index);
      // A call with that target waits for its trigger itself.
      const { trigger } =
        completion === -1 || value === triggerTarget ? {} : evidenceIn(history.value(completion));
      // The exact time tells a trigger from an earlier one of its kind. The calls that follow it at once share that time.
      const nanos = trigger === undefined ? tickNanos : 1;
      const ownMs = (Math.floor(history.time(index) / nanos) * nanos) / nanosPerMs;
      calls.push({
        atMs: Math.max(ownMs, calls.at(-1)?.atMs ?? 0),
        tookMs: 0,
        f,
        ...defined({ value, trigger }),
      });
    }
  }
  return calls;
}

/** The test of a simulated store with only these fault calls. With all of its own, it repeats exactly. */
export function withFaultCalls(config: SavedConfig, calls: readonly RecordedCall[]): SavedConfig {
  const entries = calls.map(({ atMs, f, value, trigger }) => {
    if (trigger !== undefined) return [atMs, f, value ?? null, trigger];
    return value === undefined ? [atMs, f] : [atMs, f, value];
  });
  return { ...config, faultCalls: JSON.stringify(entries) };
}

/** The test of a simulated store whose main phase ends at this time, or right after the warm-up if that is later. Recovery and final reads still follow. */
export function endingAt(config: SavedConfig, endMs: number): SavedConfig {
  const warmUpMs = simulatedWarmUpMs(config);
  return { ...config, warmUpMs, timeLimitMs: Math.max(warmUpMs + 1, Math.ceil(endMs)) };
}

/** An entry of `stopClients`, `stopKeys` or `reseed`. */
export function fromTime(what: string | number, atMs: number): string {
  return `${what}@${Math.floor(atMs)}ms`;
}

/** Adds the variations that the config has. Throws UsageError. */
export function withVariations(plan: TestPlan, config: TestConfig): TestPlan {
  const { faultCalls, stopClients = [], stopKeys = [], reseed = [] } = config;
  if (faultCalls !== undefined && config.faults !== undefined)
    throw new UsageError('--fault-calls and --faults both set the faults; remove one of them');
  if (reseed.length > 0 && !traitsOf(plan.environment.name).isDeterministic)
    throw new UsageError('--reseed needs --env sim');
  const threads = timed('stop-clients', stopClients).map(
    ([thread, atMs]) => [parseThread(thread, plan.summary.concurrency), atMs] as const,
  );
  const reseeds = timed('reseed', reseed).map(([seed, atMs]) => ({ seed: parseSeed(seed, 'reseed'), atMs }));
  const stopped = { threads: new Map(threads), keys: new Map(timed('stop-keys', stopKeys)) };
  return {
    ...plan,
    ...(faultCalls !== undefined && parseFaultCalls(faultCalls, plan)),
    ...(stopClients.length + stopKeys.length > 0 && { stopped }),
    ...(reseeds.length > 0 && { reseeds }),
  };
}

/** Splits entries such as `3@1.5s`. Without a time, an entry applies from the start. */
export function timed(flag: string, entries: readonly string[]): readonly (readonly [string, number])[] {
  return entries.map((entry) => {
    const [, what = entry, time] = /^(.*)@([^@]*)$/s.exec(entry) ?? [];
    return [what, time === undefined ? 0 : durationMs(flag, time)];
  });
}

function parseThread(text: string, concurrency: number): number {
  if (/^\d+$/.test(text) && Number(text) < concurrency) return Number(text);
  throw new UsageError(`--stop-clients: "${text}" is not a client thread; allowed: 0 to ${concurrency - 1}`);
}

const callsShape = v.array(
  v.strictTuple([
    v.pipe(v.number(), v.minValue(0)),
    v.string(),
    v.optional(v.custom<Json>(() => true)),
    v.optional(triggerShape),
  ]),
);

function entriesOf(text: string): v.InferOutput<typeof callsShape> {
  const parsed = v.safeParse(callsShape, parseJsonc(text, '--fault-calls'));
  if (!parsed.success)
    throw new UsageError('--fault-calls: expected a list such as [[1200,"kill",["n1"]],[2500,"start"]]');
  return parsed.output;
}

/** Infinity if the config fixes the time of no fault call. Throws UsageError. */
export function firstFaultCallMs({ faultCalls = '[]' }: TestConfig): number {
  return Math.min(...entriesOf(faultCalls).map(([atMs]) => atMs));
}

/** The names of the calls in `--fault-calls` that are due by this time. */
export function faultCallsUntil(text: string, endMs: number): readonly string[] {
  return entriesOf(text).flatMap(([atMs, f]) => (atMs <= endMs ? f.toLowerCase() : []));
}

function parseFaultCalls(
  text: string,
  { faults, summary, warmUpMs, overtimeMs = 0, stopOnCrash }: TestPlan,
): Pick<TestPlan, 'script' | 'endsOnStall' | 'summary'> {
  const endMs = summary.timeLimitMs + (summary.addedWarmUpMs ?? 0);
  const cluster = { flag: '--fault-calls', faults, nodes: summary.nodes };
  const calls = entriesOf(text).map(([atMs, typed, given, trigger]): TimedCall => {
    const f = callName(cluster, typed);
    checkTriggerNodes(cluster, f, trigger);
    const named = trigger === undefined ? given : (given ?? undefined);
    // A call after the end is never made.
    const value = atMs > endMs + overtimeMs ? named : callValue(cluster, f, named);
    return { atMs, f, ...defined({ value, trigger }) };
  });
  // The list replaces the schedule, so it decides which of the named targets are hit.
  const targets = summary.targets?.filter((target) => calls.some(({ value }) => isAimedAt(target, value)));
  const aimed = { ...summary, ...(targets && { targets }) };
  if (calls.some(({ f }) => f === awaitWriteCall)) {
    if (overtimeMs === 0)
      throw new UsageError(
        `--fault-calls: "${awaitWriteCall}" waits for up to --overtime; add --overtime 30s`,
      );
    return {
      script: inSequence(calls, warmUpMs, endMs),
      ...(stopOnCrash && { endsOnStall: true }),
      summary: aimed,
    };
  }
  return { script: timedFaults(calls), summary: aimed };
}

/** The times of a list with waits leave out how long the waits and the calls take, and so does the time limit. */
function inSequence(listed: readonly TimedCall[], startMs: number, endMs: number): Script {
  const sorted = listed.filter(({ atMs }) => atMs <= endMs).toSorted((a, b) => a.atMs - b.atMs);
  const pauseUntil = (atMs: number, index: number): number =>
    Math.max(0, atMs - Math.max(startMs, sorted[index - 1]?.atMs ?? 0));
  const calls = sorted.map(({ atMs, ...call }, index) => ({ pauseMs: pauseUntil(atMs, index), ...call }));
  return faultSequence(calls, pauseUntil(endMs, sorted.length));
}
