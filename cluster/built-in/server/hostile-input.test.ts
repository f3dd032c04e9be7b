// Random input from clients is accepted or refused, and the program continues.
// FAULTLINE_TEST_SEED repeats a run, and FAULTLINE_TEST_CASES sets the number of cases of each kind.

import { describe, expect, test } from 'vitest';
import { Stream } from '../../../harness/core/random.ts';
import { encodeCommand } from '../state-machine/command.ts';
import { StateMachine } from '../state-machine/state-machine.ts';
import { formatReply, parseHttpRequest } from './http/api.ts';
import { maxBodyBytes } from './http/request-body.ts';
import { isAdmin, resultReply, stamped } from './request.ts';

const seed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 1);
const cases = Number(process.env['FAULTLINE_TEST_CASES'] ?? 5_000);

class Random {
  readonly #stream: Stream;
  #drawn = 0;

  constructor(name: string) {
    this.#stream = Stream.of(seed).fork(name);
  }

  below(limit: number): number {
    return Math.floor(this.#stream.draw(this.#drawn++) * limit);
  }

  pick<T>(from: readonly T[]): T {
    return from[this.below(from.length)] as T;
  }
}

const methods = ['GET', 'PUT', 'POST', 'DELETE', 'PATCH', '', 'get', '\u0000'];
const paths = [
  '/registers/',
  'a',
  '/cas',
  '/append',
  '/add',
  '/sessions',
  '/status',
  '/membership',
  '/transfer',
  '/snapshot',
  '/txn',
  '?consistency=',
  'stale',
  '&session=1',
  '&sequence=',
  '%',
  '%00',
  '%ff',
  '%c3%bc',
  '?',
  '/',
  '//',
  '..',
  '\u0000',
  '1',
  '999999999999999',
  '-1',
  'k'.repeat(2_000),
  'ü',
  '__proto__',
];
const bodies = [
  '1',
  '"x"',
  'null',
  '[1,2]',
  '{"from":1,"to":2}',
  '{"add":"n4","address":"h:1"}',
  '{"voters":["a"]}',
  '{"idleMs":100}',
  '{"then":[{"op":"add","key":"a","amount":1},{"op":"read","key":"a"}]}',
  '{"if":[{"key":"a","version":1}],"else":[{"op":"append","key":"a","value":1}]}',
  '{"to":"n2"}',
  '{"from":1}',
  '1e999',
  '{',
  '',
  '\ufeff1',
  '['.repeat(78) + ']'.repeat(78),
  '['.repeat(79) + ']'.repeat(79),
  '['.repeat(20_000),
  `"${'y'.repeat(maxBodyBytes)}"`,
  '{"__proto__":{"a":1}}',
];

function someOf(random: Random, parts: readonly string[], most: number): string {
  return Array.from({ length: random.below(most + 1) }, () => random.pick(parts)).join('');
}

/** Parses a request, and encodes, applies and answers it if it is a command. */
function takeRequest(random: Random, machine: StateMachine): void {
  const body = Buffer.from(random.pick(bodies), random.below(20) === 0 ? 'latin1' : 'utf8');
  const tooLarge = body.length > maxBodyBytes;
  const path = random.below(3) === 0 ? someOf(random, paths, 6) : `/registers/a${someOf(random, paths, 3)}`;
  const method = random.pick(methods);
  const asked = parseHttpRequest({ method, path, body: tooLarge ? Buffer.alloc(0) : body, tooLarge });
  if (asked.kind === 'refused') {
    const { status, body: text } = formatReply(asked.reply);
    expect(status).toBeGreaterThanOrEqual(400);
    expect(text.length, text).toBeLessThan(6_000);
    expect((JSON.parse(text) as { error: { definite: boolean } }).error.definite).toBe(true);
  } else if (asked.kind === 'request') {
    const { request } = asked;
    if (request.op === 'read') return;
    if (isAdmin(request)) return;
    const command = stamped(request, 0);
    encodeCommand(command);
    formatReply(resultReply(machine.apply(command)));
  }
}

describe(`hostile input (seed ${seed})`, () => {
  test('any request is refused definitely, or can be logged, applied and answered', () => {
    const random = new Random('requests');
    let machine = new StateMachine();
    for (let i = 0; i < cases; i += 1) {
      // Appends make lists grow.
      if (i % 1_000 === 0) machine = new StateMachine();
      takeRequest(random, machine);
    }
  });
});
