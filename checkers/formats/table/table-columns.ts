// Recognizes the columns of a table by name. `Start (ms)`, `startMs` and `start_ms` are the same name.

export type Role = 'process' | 'f' | 'key' | 'value' | 'type' | 'node' | 'error';

/** The power of ten that converts each unit to nanoseconds. */
const unitDigits = { s: 9, ms: 6, us: 3, ns: 0 } as const;
export type Unit = keyof typeof unitDigits;

export interface TimeColumn {
  readonly at: number;
  /** The name in the file. */
  readonly name: string;
  /** Undefined if the name has none. */
  readonly unit: Unit | undefined;
}

export interface TableColumns {
  /** The column index of each role. */
  readonly roles: ReadonlyMap<Role, number>;
  readonly start: TimeColumn | undefined;
  readonly end: TimeColumn | undefined;
  /** The time column of a table with one event per row. */
  readonly time: TimeColumn | undefined;
  /** Columns whose names are not recognized. */
  readonly others: readonly { readonly at: number; readonly name: string }[];
}

const processNames = splitNames(
  'process proc client thread worker session process_id client_id thread_id worker_id session_id pid cid',
);

/** The names for each role. The first one that the table has is used. */
const names: Readonly<Record<Role, readonly string[]>> = {
  process: processNames,
  // `type` is the function if no other column is, and otherwise the outcome.
  f: splitNames(
    'f op operation function func fn op_type operation_type op_kind op_name call method action command type kind cmd',
  ),
  key: splitNames('key k register object key_name register_id object_id'),
  value: splitNames(
    'value val v arg argument input input_value input_val in in_value in_val write_value write_val put_value',
  ),
  type: splitNames('type status outcome state result success succeeded successful ok'),
  node: splitNames('node host server replica node_id'),
  error: splitNames('error err error_message error_msg err_msg error_code err_code exception'),
};

function splitNames(words: string): readonly string[] {
  return words.split(' ');
}

const starts = /^(?:start|started|begin|began|begun|invoke|invoked|invocation|call|called|request|sent)$/;
const ends =
  /^(?:end|ended|finish|finished|complete|completed|completion|return|returned|response|responded|done|stop|stopped|received)$/;
/** Abbreviations, which may as well be a request's number or a result. */
const shortStarts = /^(?:inv|req|issued)$/;
const shortEnds = /^(?:ret|resp|res|respond)$/;
/** Names that mean a time even without a suffix such as `_at` or `_ms`. */
const plainTimes =
  /^(?:start|started|begin|began|invoke|invoked|end|ended|finish|finished|complete|completed)$/;
const events = /^(?:time|timestamp|ts|at)$/;

const units: readonly (readonly [suffix: RegExp, unit: Unit])[] = [
  [/_?(?:ns|nsec|nanos?|nanoseconds?)$/, 'ns'],
  [/_?(?:us|µs|usec|micros?|microseconds?)$/, 'us'],
  [/_?(?:ms|msec|millis?|milliseconds?)$/, 'ms'],
  [/_(?:s|secs?|seconds?)$/, 's'],
];

export function columnsOf(cells: readonly string[]): TableColumns {
  const plain = cells.map(plainName);
  const taken = new Set<number>();
  const find = (matches: (name: string, at: number) => boolean): number => {
    const at = plain.findIndex((name, index) => !taken.has(index) && matches(name, index));
    if (at !== -1) taken.add(at);
    return at;
  };
  const timeAt = (pattern: RegExp, mayBePlain = false): TimeColumn | undefined => {
    const at = find((name) => isTimeNamed(name, pattern, mayBePlain));
    return at === -1
      ? undefined
      : { at, name: (cells[at] as string).trim(), unit: splitUnit(plain[at] as string).unit };
  };
  let start = timeAt(starts);
  let end = timeAt(ends);
  const time = start === undefined && end === undefined ? timeAt(events) : undefined;
  // `call` and `return` are times if no other columns are.
  if (time === undefined) {
    start ??= timeAt(/^call$/, true) ?? timeAt(starts, true);
    end ??= timeAt(/^return$/, true) ?? timeAt(ends, true);
    start ??= timeAt(shortStarts) ?? timeAt(shortStarts, true);
    end ??= timeAt(shortEnds) ?? timeAt(shortEnds, true);
  }
  const roles = new Map<Role, number>();
  for (const [role, known] of Object.entries(names) as [Role, readonly string[]][]) {
    for (const name of known) {
      const at = find((each) => each === name);
      if (at === -1) continue;
      roles.set(role, at);
      break;
    }
  }
  const others = cells
    .map((name, at) => ({ at, name: name.trim() }))
    .filter(({ at, name }) => name !== '' && !taken.has(at));
  return { roles, start, end, time, others };
}

/** Whether a column or a field of this name may hold a time. */
export function isTimeName(name: string): boolean {
  const { start, end, time } = columnsOf([name]);
  return (start ?? end ?? time) !== undefined;
}

/** Whether the column holds the results of calls, separately from their arguments. */
export function isResultColumn(name: string): boolean {
  return (
    resultNames.test(plainName(name)) ||
    /^(?:result|answer|response|returned|return|ret|found)$/.test(plainName(name))
  );
}

/** Names that can only be what a call returned, whereas `result` or `response` may hold a status. */
const resultNames =
  /^(?:output|(?:output|out|got|observed|read|result|ret|return|returned|response|resp)_val(?:ue)?)$/;

/** Among these columns, the one with the results of calls. */
export function resultNameOf(found: readonly string[]): string | undefined {
  const named = (pattern: RegExp): string | undefined => found.find((name) => pattern.test(plainName(name)));
  return (
    named(resultNames) ??
    named(/^(?:out|got|observed|actual)$/) ??
    named(/^(?:result|res|answer|response|reply|returned|return|ret|retval)$/)
  );
}

/** Whether the column may mark failed calls. */
export function isOutcomeColumn(name: string): boolean {
  return /^(?:is_|has_)?(?:fail(?:ed|ure)?|timeout|timed_out|errors?|(?:http_|error_|status_|return_)?(?:status|code)|rc|message|reason)$/.test(
    plainName(name),
  );
}

/** The name of the column for the process, such as `client` or `thread`; undefined if there is none. */
export function processNameOf(found: readonly string[]): string | undefined {
  const plain = found.map(plainName);
  const known = processNames.find((name) => plain.includes(name));
  return known === undefined ? undefined : found[plain.indexOf(known)];
}

/** Converts a name to snake_case. */
export function plainName(name: string): string {
  return name
    .replaceAll(/([a-z0-9])([A-Z])/g, '$1_$2')
    .toLowerCase()
    .replaceAll('μ', 'µ')
    .replaceAll(/[^\p{L}\p{N}]+/gu, '_')
    .replaceAll(/^_+|_+$/g, '');
}

export function splitUnit(name: string): { readonly word: string; readonly unit: Unit | undefined } {
  for (const [suffix, unit] of units) {
    if (suffix.test(name)) return { word: name.replace(suffix, ''), unit };
  }
  return { word: name, unit: undefined };
}

/**
 * Matches `start`, `start_ms`, `start_time`, `started_at`, `ts_start`. A plain `response` is usually a call's
 * result.
 */
function isTimeNamed(name: string, pattern: RegExp, mayBePlain: boolean): boolean {
  const { word, unit } = splitUnit(name);
  const bare = word.replace(
    /^(?:time|ts|t)_|_(?:time|timestamp|ts|t|at|date|unix|mono|tick)(?:_utc|_unix)?$/,
    '',
  );
  if (events.test(bare)) return pattern === events;
  return pattern.test(bare) && (mayBePlain || unit !== undefined || bare !== word || plainTimes.test(bare));
}

/** The power of ten that converts this unit to nanoseconds. */
export function digitsOf(unit: Unit): number {
  return unitDigits[unit];
}
