// Counts calls and their errors by service, which is a kind of call on one node. Pure.

export interface Service {
  readonly node: string;
  /** The kind of call. */
  readonly call: string;
}

export interface CountedCall extends Service {
  readonly client: number;
  /** The kind of its error. Undefined if it was answered. */
  readonly error: string | undefined;
  readonly isInLap?: boolean;
}

export interface ServiceCount extends Service {
  readonly calls: number;
  readonly answers: number;
  /** By kind of error. */
  readonly errors: Readonly<Record<string, number>>;
}

/** A service may have several entries, as in pooled laps. */
export type Tally = readonly ServiceCount[];

export const serviceKey = ({ node, call }: Service): string => `${node} ${call}`;

const isAnswered = ({ error }: CountedCall): boolean => error === undefined;

export function tallyOf(calls: readonly CountedCall[]): Tally {
  return [...Map.groupBy(calls, serviceKey).values()].map((own) => {
    const { node, call } = own[0] as CountedCall;
    const errors: Record<string, number> = {};
    for (const { error } of own) if (error !== undefined) errors[error] = (errors[error] ?? 0) + 1;
    return { node, call, calls: own.length, answers: own.filter(isAnswered).length, errors };
  });
}

/** Errors before a service's first answer belong to its start. */
export function tallyOfWarmUp(calls: readonly CountedCall[]): Tally {
  return tallyOf([...Map.groupBy(calls, serviceKey).values()].flatMap(fromFirstAnswer)).filter(hasAnswers);
}

/** A client's first calls may meet a stale connection, or an election. They count only for a service that got no others. */
export function tallyOfLap(calls: readonly CountedCall[]): Tally {
  const counted = [...Map.groupBy(calls, ({ client }) => client).values()].flatMap(fromFirstAnswer);
  const made = new Set(counted.map(serviceKey));
  return tallyOf([...counted, ...calls.filter((each) => !made.has(serviceKey(each)))]);
}

function fromFirstAnswer(calls: readonly CountedCall[]): readonly CountedCall[] {
  return calls.slice(Math.max(0, calls.findIndex(isAnswered)));
}

export function hasAnswers({ answers }: ServiceCount): boolean {
  return answers > 0;
}

/** Adds up the entries of each service. */
export function pooled(tallies: readonly Tally[]): Tally {
  return [...Map.groupBy(tallies.flat(), serviceKey).values()].map((own) => {
    const errors: Record<string, number> = {};
    for (const each of own)
      for (const [error, count] of Object.entries(each.errors)) errors[error] = (errors[error] ?? 0) + count;
    const all = shareOf(own);
    return { ...(own[0] as ServiceCount), calls: all.calls, answers: all.calls - all.errors, errors };
  });
}

/** The share of one kind of error, or of all. */
export function shareOf(tally: Tally, error?: string): Share {
  let [errors, calls] = [0, 0];
  for (const each of tally) {
    calls += each.calls;
    errors += error === undefined ? each.calls - each.answers : (each.errors[error] ?? 0);
  }
  return { errors, calls };
}

/** A warm-up's share, unless no node had the error twice. One error on each node may belong to its start, and gives no rate. */
export function steadyShareOf(warmUp: Tally, error: string): Share {
  const byNode = [...Map.groupBy(warmUp, ({ node }) => node).values()];
  const share = shareOf(warmUp, error);
  return byNode.some((own) => shareOf(own, error).errors > 1) ? share : { ...share, errors: 0 };
}

export function wholeAndParts(tally: Tally, by: keyof Service): readonly Tally[] {
  const parts = [...Map.groupBy(tally, (each) => each[by]).values()];
  return parts.length > 1 ? [tally, ...parts] : parts;
}

/** The nodes that served these calls of one kind side by side, which a leader and its successor did not. */
export function servingNodes(calls: readonly Pick<CountedCall, 'node' | 'error'>[]): readonly string[] {
  const nodes = [...new Set(calls.map(({ node }) => node))];
  let takeover = 0;
  for (const node of nodes) {
    const firstAnswer = calls.findIndex((each) => each.node === node && each.error === undefined);
    if (firstAnswer > calls.findIndex((each) => each.node === node))
      takeover = Math.max(takeover, firstAnswer);
  }
  const since = calls.slice(takeover);
  return nodes.filter((node) => since.some((each) => each.node === node && each.error === undefined));
}

export interface Share {
  readonly errors: number;
  readonly calls: number;
}
