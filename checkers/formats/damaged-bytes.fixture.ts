// Damages the bytes of a history file at random, from a seed: cuts, flips, repeats or exchanges them, nests values too deeply,
// or inserts numbers that are too large.

import { Buffer } from 'node:buffer';

type Random = () => number;
type Damage = (bytes: Buffer, random: Random) => Buffer;

/** Text that is inserted at a random position. */
const insertions =
  '[ { } ] ( ) " \\ # #_ ## #{ ^ : ; , - nil N 1e999 /* {"a":1,"a":2} \\ud800 \n \r \u0000 \u2028 \ufeff'
    .split(' ')
    .concat('9'.repeat(400));
const deep = ['[', '{:a ', '{"a":', '#_', '#x ', '(', '#{'];
/** Replacements for a number, a string, a name or a keyword. */
const otherTypes =
  'null nil true "x" :x -1 1.5 -0 [] {} [1] {"a":1} {:a,1} 1e999 1e-400 2147483647 2147483648 9007199254740993 99999999999999999999 00 0x1 1/2 " ##Inf ##NaN'.split(
    ' ',
  );
const token = /"(?:[^"\\\n]|\\.)*"|:[a-z][\w-]*|-?\d[\d.eE+-]*|[a-z]+/gu;
const op = /\{[^{}\n]*\}/gu;

const damages: readonly (readonly [weight: number, damage: Damage])[] = [
  [10, (bytes, random) => bytes.subarray(0, upTo(bytes.length, random))],
  [5, (bytes, random) => bytes.subarray(upTo(bytes.length, random))],
  [10, (bytes, random) => replaced(bytes, upTo(bytes.length, random), 1, '')],
  [10, flip],
  [10, (bytes, random) => replaced(bytes, upTo(bytes.length, random), 0, pick(insertions, random))],
  [2, (bytes, random) => replaced(bytes, upTo(bytes.length, random), 0, pick(deep, random).repeat(2_000))],
  [20, (bytes, random) => replaceMatch(bytes, token, () => pick(otherTypes, random), random)],
  // Causes repeated ids, completions of other operations and overlapping operations of one process.
  [20, (bytes, random) => replaceMatch(bytes, token, (all) => pick(all, random), random)],
  [10, (bytes, random) => replaceMatch(bytes, op, (all) => pick(all, random), random)],
  [5, (bytes, random) => replaceMatch(bytes, op, () => '', random)],
  [5, (bytes, random) => lines(bytes, random, (line, next) => [line, line, next])],
  [5, (bytes, random) => lines(bytes, random, (_, next) => [next])],
  [5, (bytes, random) => lines(bytes, random, (line, next) => [next, line])],
];
const weights = damages.reduce((sum, [weight]) => sum + weight, 0);

/** A copy with damage in one to three places. */
export function damaged(bytes: Buffer, random: Random): Buffer {
  let result = bytes;
  for (let times = 1 + Math.floor(random() * 3); times > 0; times--)
    result = damageOf(random)(result, random);
  return result;
}

function damageOf(random: Random): Damage {
  let at = random() * weights;
  for (const [weight, damage] of damages) {
    at -= weight;
    if (at < 0) return damage;
  }
  return flip;
}

function flip(bytes: Buffer, random: Random): Buffer {
  const flipped = Buffer.from(bytes);
  const at = upTo(bytes.length - 1, random);
  if (bytes.length > 0) flipped[at] = (flipped[at] as number) ^ (1 << Math.floor(random() * 8));
  return flipped;
}

/** A random integer from 0 to `max`. */
function upTo(max: number, random: Random): number {
  return Math.floor(random() * (max + 1));
}

function pick<T>(from: readonly T[], random: Random): T {
  return from[Math.floor(random() * from.length)] as T;
}

function replaced(bytes: Buffer, at: number, length: number, text: string): Buffer {
  return Buffer.concat([bytes.subarray(0, at), Buffer.from(text), bytes.subarray(at + length)]);
}

/** Replaces one random match of `pattern` by the result of `other`, which gets all matches. */
function replaceMatch(
  bytes: Buffer,
  pattern: RegExp,
  other: (all: readonly string[]) => string,
  random: Random,
): Buffer {
  const text = bytes.toString('latin1');
  const all = [...text.matchAll(pattern)];
  if (all.length === 0) return bytes;
  const { index, 0: old } = pick(all, random);
  const by = other(all.map(([one]) => one));
  return Buffer.from(text.slice(0, index) + by + text.slice(index + old.length), 'latin1');
}

/** Replaces two consecutive lines. */
function lines(bytes: Buffer, random: Random, change: (line: string, next: string) => string[]): Buffer {
  const all = bytes.toString('latin1').split('\n');
  const at = upTo(all.length - 1, random);
  all.splice(at, 2, ...change(all[at] as string, all[at + 1] ?? ''));
  return Buffer.from(all.join('\n'), 'latin1');
}
