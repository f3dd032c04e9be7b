// Finds what a line of a message file says besides its message: the other node, the direction and the time. Pure.

import { isJsonObject, type Json } from '../../../../../checkers/json.ts';
import type { Transfer } from '../../../../../checkers/raft/events.ts';
import { readLabel } from '../../../../../checkers/raft/reading/labels.ts';
import { normalizedName } from '../../../../../checkers/raft/reading/members.ts';
import type { NodeName } from '../../../../core/environment.ts';

export type Header = Record<'to' | 'from' | 'time', Json | undefined>;
export type Address = Pick<Transfer, 'kind' | 'peer'>;

/** They hold the store's data, which may have a `to` of its own. */
const dataNames = new Set(['entry', 'snapshot', 'state', 'command', 'value']);
const maxDepth = 4;
const maxClockErrorMs = 365 * 24 * 3_600_000;
/** Milliseconds, seconds, microseconds and nanoseconds. */
const unitsInMs = [1, 1e3, 1e-3, 1e-6];

/** One for each object in the line, an envelope before its contents. An empty member counts as absent. */
export function headersOf(json: Json | undefined, depth = 0): readonly Header[] {
  if (!isJsonObject(json) || depth > maxDepth) return [];
  const header: Header = { to: undefined, from: undefined, time: undefined };
  const headers = [header];
  for (const member in json) {
    const name = normalizedName(member);
    const value = json[member];
    if (value === undefined || value === null || value === '') continue;
    if (name === 'to' || name === 'from' || name === 'time') {
      // A program may add `to` to a library's message, which has a numeric `To`.
      if (header[name] === undefined || member === name) header[name] = value;
    } else if (isJsonObject(value) && !dataNames.has(name)) {
      for (const inner of headersOf(value, depth + 1)) headers.push(inner);
    }
  }
  return headers;
}

/** From the first header that names another of `nodes`. */
export function addressOf(
  headers: readonly Header[],
  self: NodeName,
  nodes: readonly NodeName[],
): Address | undefined {
  for (const { to, from } of headers) {
    if (typeof to === 'string' && to !== self && nodes.includes(to)) return { kind: 'send', peer: to };
    if (typeof from === 'string' && from !== self && nodes.includes(from))
      return { kind: 'receive', peer: from };
  }
  return undefined;
}

/** Whether the node is all that the line gives as its sender and its receiver. */
export function isToItself(headers: readonly Header[], self: NodeName): boolean {
  const given = (['to', 'from'] as const).filter((end) =>
    headers.some((header) => header[end] !== undefined),
  );
  return given.length > 0 && given.every((end) => headers.some((header) => header[end] === self));
}

/** Says why a line has no address, and what to do. It quotes no value, since that may be the store's data. */
export function missingAddressText(line: Json, nodes: readonly NodeName[]): string {
  const problem = `neither "to" nor "from" names the other node (${nodes.join(', ')})`;
  const given = headersOf(line)
    .flatMap(({ to, from }) => [to, from])
    .filter((id) => id !== undefined && !nodes.includes(id as string));
  if (given.length === 0)
    return `${problem}; add one of them, or have the adapter's raftMessage return it, or {} if the line is not a Raft message`;
  const isNumeric = given.some((id) => typeof id !== 'object' && /^\d+$/.test(String(id)));
  const ids = nodes.map((node, i) => `${isNumeric ? i + 1 : `'ID of ${node}'`}: '${node}'`).join(', ');
  const [to, from] = endPathsOf(line, 'm') ?? ['m.to', 'm.from'];
  const example = `raftMessage(m) { const names = { ${ids} }; return { ...m, to: names[${to}], from: names[${from}] }; }`;
  return `${problem}; map the store's IDs to these names in the adapter, as in: ${example}`;
}

/** The expressions for the line's own `to` and `from`. It may have only one of the two. */
function endPathsOf(json: Json | undefined, path: string): readonly string[] | undefined {
  if (!isJsonObject(json)) return undefined;
  for (const names of [
    ['to', 'from'],
    ['To', 'From'],
    ['TO', 'FROM'],
  ])
    if (names.some((name) => name in json)) return names.map((name) => `${path}.${name}`);
  const envelopes = Object.keys(json).filter((name) => /^[a-z_]+$/i.test(name) && !dataNames.has(name));
  return envelopes.map((name) => endPathsOf(json[name], `${path}.${name}`)).find(Boolean);
}

/** Some loggers put their text into `event`, which otherwise names a message's type. */
export function withoutLogText(line: Json): Json {
  const text = isJsonObject(line) && line['event'];
  if (!isJsonObject(line) || typeof text !== 'string' || readLabel(normalizedName(text)).kind !== undefined)
    return line;
  return { ...line, event: null };
}

/** Milliseconds since 1970, from RFC 3339 or from a number in any usual unit. Undefined if it is nowhere near `nowMs`. */
export function wallMsOf(time: Json | undefined, nowMs: number): number | undefined {
  if (typeof time !== 'number' && typeof time !== 'string') return undefined;
  const count = Number.isNaN(Number(time)) ? parseDateMs(String(time)) : Number(time);
  const unit = unitsInMs.find((each) => Math.abs(count * each - nowMs) < maxClockErrorMs);
  return unit === undefined ? undefined : count * unit;
}

/** `Date.parse` drops the digits that tell a request's time from its reply's. */
function parseDateMs(text: string): number {
  return Date.parse(text) + Number(`0.${/:\d\d\.\d{3}(\d+)/.exec(text)?.[1] ?? 0}`);
}
