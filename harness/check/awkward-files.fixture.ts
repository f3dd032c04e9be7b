// Writes a history as a recorder would, with none of Faultline's own writers, and says what the text leaves in doubt.

import {
  type AwkwardEvent,
  type AwkwardHistory,
  eventsOf,
  pick,
  type Random,
  shuffled,
} from './awkward-history.fixture.ts';

export interface AwkwardFile {
  readonly text: string;
  /** The right answers to the questions that this text really leaves open. */
  readonly answers: readonly string[];
  /** The refusal for a text with two readings that no answer tells apart. */
  readonly refusal?: RegExp | undefined;
  readonly flags?: string;
}

type Writer = (history: AwkwardHistory, random: Random) => AwkwardFile;
type Clock = (time: number) => number | string;

const dateAt = (time: number): string => new Date(Date.UTC(2024, 1, 1) + time).toISOString();
const clocks: readonly Clock[] = [(time) => time, (time) => time / 4, (time) => 1.7e9 + time / 8, dateAt];
const lines = (all: readonly string[], random: Random): string => {
  const end = pick(['\n', '\n', '\r\n', '\r'], random);
  return all.join(end) + end;
};

/** The events as one log, or as each client's log after the other's. */
function logOf({ calls }: AwkwardHistory, random: Random): { events: AwkwardEvent[]; answers: string[] } {
  const events = eventsOf(calls);
  if (random() < 0.7) return { events, answers: [] };
  return { events: events.sort((a, b) => b.process - a.process), answers: ['time-order'] };
}

/** As the manual asks, an integer that a double would round is a string. */
function jsonValue(values: readonly string[], { hasIntegers }: AwkwardHistory): unknown {
  const typed = values.map((text) =>
    hasIntegers && Number.isSafeInteger(Number(text)) ? Number(text) : text,
  );
  return typed.length === 2 ? typed : typed[0];
}

/** Also the JSON of a pair in a cell, if `comma` is one. */
function ednValue(values: readonly string[], { hasIntegers }: AwkwardHistory, comma = ' '): string {
  const texts = values.map((text) => (hasIntegers ? text : JSON.stringify(text)));
  return texts.length === 2 ? `[${texts.join(comma)}]` : (texts[0] ?? 'nil');
}

function jsonEvents(join: (objects: string[], random: Random) => string): Writer {
  return (history, random) => {
    const { events, answers } = logOf(history, random);
    const clock = pick(clocks, random);
    const objects = events.map(({ values, time, ...event }) =>
      JSON.stringify({ ...event, value: jsonValue(values, history), time: clock(time) }),
    );
    return { text: join(objects, random), answers };
  };
}

function jsonCalls(join: (objects: string[], random: Random) => string): Writer {
  return (history, random) => {
    const clock = pick(clocks, random);
    const objects = shuffled(history.calls, random).map(({ values, start, end, ...call }) =>
      JSON.stringify({ ...call, value: jsonValue(values, history), start: clock(start), end: clock(end) }),
    );
    return { text: join(objects, random), answers: [] };
  };
}

const edn: Writer = (history, random) => {
  const { events, answers } = logOf(history, random);
  const clock = pick([...clocks.slice(0, -1), (time: number) => `#inst "${dateAt(time)}"`], random);
  const maps = events.map(
    ({ process, type, f, key, values, time }) =>
      `{:process ${process}, :type :${type}, :f :${f}, :key ${JSON.stringify(key)}, :value ${ednValue(values, history)}, :time ${clock(time)}}`,
  );
  return { text: lines(maps, random), answers };
};

const jepsenLog: Writer = (history, random) => {
  const { events, answers } = logOf(history, random);
  const messages = events.map(({ process, type, f, key, values, time }) => {
    const stamp = dateAt(time).replace('T', ' ').replace('.', ',').replace('Z', '{GMT}');
    const pair = `[${JSON.stringify(key)} ${ednValue(values, history)}]`;
    return `${stamp}\tINFO\t[jepsen worker ${process}] jepsen.util: ${process}\t:${type}\t:${f}\t${pair}`;
  });
  return { text: lines(messages, random), answers, flags: '--keyed' };
};

type Cells = Readonly<Record<string, string | number>>;

/** The columns are in any order, and cells are quoted as in RFC 4180: all of them, or only those that need it. */
function tableOf(
  rows: readonly Cells[],
  history: AwkwardHistory,
  separator: string,
  random: Random,
): AwkwardFile {
  const first = pick(['process', 'key', 'value'], random);
  const names = [...new Set([first, ...shuffled(Object.keys(rows[0] ?? {}), random)])];
  const quotesAll = random() < 0.2;
  const quoted = (cell: string): string =>
    quotesAll || /["\r\n]/.test(cell) || cell.includes(separator) ? `"${cell.replaceAll('"', '""')}"` : cell;
  const cells = [names, ...rows.map((row) => names.map((name) => String(row[name])))];
  const column = (name: string): string[] => rows.map((row) => String(row[name]));
  const hasLookalikes = (name: string, meaning: (cell: string) => string): boolean =>
    new Set(column(name).map(meaning)).size < new Set(column(name)).size;
  const doubts = {
    'marked-rows-are-data': hasLookalikes(first, (cell) => cell.replace(/^(?:#|\/\/)/, '')),
    'spaces-are-text':
      !quotesAll && [...column('key'), ...column('value')].some((cell) => cell !== cell.trim()),
    'cells-are-text': !history.hasIntegers && hasLookalikes('value', asScalar),
  };
  const hasPlaceholder = column('value').some((cell) => /^(?:null|nil|na|none|-)$/i.test(cell));
  return {
    text: lines(
      cells.map((row) => row.map(quoted).join(separator)),
      random,
    ),
    answers: Object.entries(doubts).flatMap(([answer, isOpen]) => (isOpen ? answer : [])),
    refusal: hasPlaceholder ? /value is \S+, which line \d+ also writes; leave the cell empty/ : undefined,
  };
}

function asScalar(cell: string): string {
  if (/^[1-9][\d.e]{0,9}$/.test(cell)) return String(Number(cell));
  return /^true$/i.test(cell) ? 'true' : cell.replace(/^"(.*)"$/, '$1');
}

function cellOf(values: readonly string[], history: AwkwardHistory): string {
  return values.length === 2 ? ednValue(values, history, ',') : (values[0] ?? '');
}

function tableOfCalls(separator: string): Writer {
  return (history, random) => {
    const clock = pick(clocks, random);
    const rows = shuffled(history.calls, random).map(({ values, start, end, ...call }) => ({
      ...call,
      value: cellOf(values, history),
      start: clock(start),
      end: clock(end),
    }));
    return tableOf(rows, history, separator, random);
  };
}

function tableOfEvents(separator: string): Writer {
  return (history, random) => {
    const clock = pick(clocks, random);
    const { events, answers } =
      random() < 0.5
        ? logOf(history, random)
        : { events: shuffled(eventsOf(history.calls), random), answers: [] };
    const rows = events.map(({ values, time, ...event }) => ({
      ...event,
      value: cellOf(values, history),
      time: clock(time),
    }));
    const table = tableOf(rows, history, separator, random);
    return { ...table, answers: [...answers, ...table.answers] };
  };
}

const array = (objects: readonly string[]): string => `[${objects.join(',')}]`;
const separators = Object.entries({ commas: ',', semicolons: ';', tabs: '\t', bars: '|' });

export const writers: Readonly<Record<string, Writer>> = {
  'events in JSON Lines': jsonEvents(lines),
  'events in a JSON array': jsonEvents(array),
  'calls in JSON Lines': jsonCalls(lines),
  'calls in a JSON array': jsonCalls(array),
  EDN: edn,
  'a Jepsen log': jepsenLog,
  ...Object.fromEntries(
    separators.map(([name, each]) => [`a table of calls with ${name}`, tableOfCalls(each)]),
  ),
  ...Object.fromEntries(
    separators.map(([name, each]) => [`a table of events with ${name}`, tableOfEvents(each)]),
  ),
};
