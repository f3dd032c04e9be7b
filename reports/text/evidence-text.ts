// Formats evidence as text. Evidence is plain data of any shape. Some members that Faultline's faults use have descriptive
// forms, and members with the same value are grouped.

import type { Json } from '../../checkers/json.ts';
import { isJsonObject } from '../../checkers/json.ts';
import { safeLine, shortened } from './safe-text.ts';

type Members = { readonly [member: string]: Json | undefined };

/** The maximum number of names in a group. The others are counted. */
const maxNamesPerGroup = 8;

/** Formats data in at most about `limit` characters: strings without quotes, lists with commas, and members as `name value`. */
export function wordsOf(value: Json | undefined, limit = 400): string {
  return shortened(formatValue(value), limit);
}

function formatValue(value: Json | undefined): string {
  if (value === undefined || value === null) return '';
  if (typeof value === 'string') return safeLine(shortened(value, 300));
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return (value as readonly Json[]).map(formatNested).join(', ');
  return isJsonObject(value) ? formatMembers(value) : '';
}

function formatNested(value: Json): string {
  const formatted = formatValue(value);
  return typeof value === 'object' && value !== null ? `(${formatted})` : formatted;
}

/** Different durations do not prevent grouping: six links that became silent after about 200 ms share one line. */
const durationPattern = /\d+(?:\.\d+)?(?= (?:ms|µs|s)\b)/g;

interface Group {
  readonly names: string[];
  readonly texts: string[];
}

function formatMembers(value: Members): string {
  const groups = new Map<string, Group>();
  for (const [name, member] of Object.entries(withReadableMembers(value))) {
    if (member === undefined) continue;
    const formatted = formatNested(member);
    // Members without a value are not grouped.
    const groupKey = formatted === '' ? `${name}:` : formatted.replace(durationPattern, '#');
    const group = groups.get(groupKey);
    if (group === undefined) groups.set(groupKey, { names: [nameText(name)], texts: [formatted] });
    else {
      group.names.push(nameText(name));
      group.texts.push(formatted);
    }
  }
  const facts = [...groups.values()].map(formatGroup);
  return facts.join([...groups.values()].some(({ names }) => names.length > 1) ? '; ' : ', ');
}

function formatGroup({ names, texts }: Group): string {
  if (names.length === 1) return `${names[0] ?? ''} ${texts[0] ?? ''}`.trimEnd();
  const remaining = names.length - maxNamesPerGroup;
  const list =
    remaining > 1 ? `${names.slice(0, maxNamesPerGroup).join(', ')} and ${remaining} more` : names.join(', ');
  const what = withRanges(texts);
  return what === '' ? list : `${list}: ${what}`;
}

/** The first text, in which each duration is replaced by its range over all texts. */
function withRanges(texts: readonly string[]): string {
  const numbers = texts.map((text) => [...text.matchAll(durationPattern)].map(([number]) => Number(number)));
  let at = 0;
  return (texts[0] ?? '').replace(durationPattern, (number) => {
    const all = numbers.map((list) => list[at] ?? Number(number));
    at++;
    const [low, high] = [Math.min(...all), Math.max(...all)];
    return low === high ? number : `${low}–${high}`;
  });
}

/**
 * Members whose milliseconds are configured rather than measured. They distinguish values, so they are not
 * merged into ranges.
 */
const configuredDurations: ReadonlySet<string> = new Set([
  'byMs',
  'offsetMs',
  'deltaMs',
  'periodMs',
  'durationMs',
]);

/** Gives durations their unit, and names a flag without its value. */
function withReadableMembers(value: Members): Members {
  // Without a prototype, so that a member named __proto__ is an ordinary member.
  const facts = Object.create(null) as Record<string, Json | undefined>;
  for (const [name, member] of Object.entries(value)) {
    if (typeof member === 'number' && configuredDurations.has(name))
      facts[name.slice(0, -2)] = `${member / 1000} seconds`;
    else if (typeof member === 'number' && /^[a-z]+Ms$/i.test(name))
      facts[name.slice(0, -2)] = `${Number(member.toPrecision(3))} ms`;
    else if (member === true) facts[name] = null;
    else facts[name] = member;
  }
  return facts;
}

function nameText(name: string): string {
  return safeLine(shortened(name, 200));
}
