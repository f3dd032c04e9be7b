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
  /** Its error is one of an outage, such as a timeout or HTTP 500. */
  readonly isOutage?: boolean;
  readonly isInLap?: boolean;
}

export interface ServiceCount extends Service {
  readonly calls: number;
  readonly answers: number;
  /** By kind of error. */
  readonly errors: Readonly<Record<string, number>>;
}

export type Tally = readonly ServiceCount[];

export const serviceKey = ({ node, call }: Service): string => `${node} ${call}`;

export const isAnswered = ({ error }: CountedCall): boolean => error === undefined;

export function tallyOf(calls: readonly CountedCall[]): Tally {
  return [...Map.groupBy(calls, serviceKey).values()].map((own) => {
    const { node, call } = own[0] as CountedCall;
    const errors: Record<string, number> = {};
    for (const { error } of own) if (error !== undefined) errors[error] = (errors[error] ?? 0) + 1;
    return { node, call, calls: own.length, answers: own.filter(isAnswered).length, errors };
  });
}

/** Leaves out the services that answer nothing, such as a standby's writes. */
export function servedTallyOf(calls: readonly CountedCall[]): Tally {
  return tallyOf(calls).filter(({ answers }) => answers > 0);
}

/** Leaves out the errors before the first answer of their service or their client: those of a start, an election or a stale connection. */
export function sinceFirstAnswers<Call extends CountedCall>(calls: readonly Call[]): readonly Call[] {
  const groups = [
    ...Map.groupBy(calls, serviceKey).values(),
    ...Map.groupBy(calls, ({ client }) => client).values(),
  ];
  const early = new Set(groups.flatMap((own) => own.slice(0, Math.max(0, own.findIndex(isAnswered)))));
  return calls.filter((each) => !early.has(each));
}

/** The kinds of errors. */
export function errorsIn(tally: Tally): readonly string[] {
  return [...new Set(tally.flatMap(({ errors }) => Object.keys(errors)))];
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

export interface Share {
  readonly errors: number;
  readonly calls: number;
}
