// Compares the checker with a specification of its own, which tries every order of a small history. Failures name the seed.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { History, type NewOp } from '../../history/history.ts';
import { check } from '../../linearizability/check.ts';
import { Dice } from '../../linearizability/testing/random-model-history.fixture.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { kvAppend } from './kv-append-model.ts';

interface Call {
  readonly f: 'get' | 'put' | 'append' | 'cas';
  /** What the call wrote, or what a get returned. */
  readonly text: string;
  readonly from: string;
  /** `found`: a refusal that reports the string in `seen`. */
  readonly outcome: 'ok' | 'unknown' | 'refused' | 'found';
  readonly seen: string;
  readonly start: number;
  readonly end: number;
}

/** The string after the call; undefined if the call cannot have had its outcome. */
function after(stored: string, { f, text, from, outcome, seen }: Call): string | undefined {
  if (f === 'get') return outcome === 'unknown' || text === stored ? stored : undefined;
  if (f === 'put') return text;
  if (f === 'append') return stored + text;
  if (outcome === 'ok' || outcome === 'unknown') return stored === from ? text : undefined;
  // The empty string may be an absent key, which need not match.
  const mayRefuse = stored !== from || from === '';
  return mayRefuse && (outcome === 'refused' || seen === stored) ? stored : undefined;
}

function hasOrder(stored: string, calls: readonly Call[]): boolean {
  const certain = calls.filter(({ outcome }) => outcome !== 'unknown');
  if (certain.length === 0) return true;
  return calls.some((call) => {
    const next = certain.some(({ end }) => end < call.start) ? undefined : after(stored, call);
    return (
      next !== undefined &&
      hasOrder(
        next,
        calls.filter((other) => other !== call),
      )
    );
  });
}

/** The calls take effect in their order, but some see an earlier string. */
function randomCalls(dice: Dice): Call[] {
  const states = [''];
  return Array.from({ length: 4 + dice.below(4) }, (_, at) => {
    const f = dice.pick(['get', 'get', 'put', 'append', 'append', 'cas', 'cas'] as const);
    const seen = dice.chance(0.4) ? dice.pick(states) : states.at(-1)!;
    const [from, written] = [dice.chance(0.6) ? seen : dice.pick(states), dice.pick(['a', 'b', 'ab', ''])];
    const isRefused = f === 'cas' && from !== seen;
    if (f !== 'get' && !isRefused) states.push(f === 'append' ? seen + written : written);
    const answer = isRefused ? dice.pick(['refused', 'found'] as const) : 'ok';
    const outcome = dice.chance(0.15) ? 'unknown' : answer;
    const [start, end] = [at - 2 * dice.random(), at + 2 * dice.random()];
    return { f, text: f === 'get' ? seen : written, from, outcome, seen, start, end };
  });
}

function historyOf(calls: readonly Call[]): History {
  const events = calls.flatMap(({ f, text, from, outcome, seen, start, end }, process) => {
    const value = f === 'cas' ? [from, text] : text;
    const refusal = { type: 'fail', error: { code: 'cas-mismatch' } };
    const completions = {
      ok: { type: 'ok' },
      unknown: { type: 'info' },
      refused: refusal,
      found: { ...refusal, found: { value: seen } },
    };
    return [
      { at: start, op: { process, f, type: 'invoke', ...(f !== 'get' && { value }) } },
      { at: end, op: { process, f, value, ...completions[outcome] } },
    ];
  });
  return History.of(events.sort((a, b) => a.at - b.at).map(({ op }, time) => ({ ...op, time }) as NewOp));
}

it('gets, puts, appends and cas have the verdict of their specification', async () => {
  const histories = sampleSize(200, 1_500, 50_000);
  const seen = { valid: 0, invalid: 0, unknown: 0 };
  for (let seed = 0; seed < histories; seed++) {
    const calls = randomCalls(new Dice(seed));
    const { validity } = await check(historyOf(calls), kvAppend(), budget({}));
    const isValid = hasOrder('', calls);
    // A history may show too little to be valid.
    expect(validity === 'invalid', `seed ${seed}: ${JSON.stringify(calls)}`).toBe(!isValid);
    seen[validity]++;
  }
  expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(histories / 20);
});
