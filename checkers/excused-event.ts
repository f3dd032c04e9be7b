// Something that a run saw go wrong, and that is no violation because a correct system may do it.

import { plural } from './plural.ts';
import type { RemarkLevel } from './remark.ts';

/** From the most telling to the least. `bug`: a programming error. `dead-thread`: any other that ended a thread. */
export const exceptionKinds = ['assertion', 'bug', 'dead-thread', 'error', 'outage'] as const;

/** A failed assertion that a node logged, or another exception that it logged after a fault, and not before the first one. */
export interface LoggedException {
  readonly node: string;
  readonly message: string;
  readonly kind: (typeof exceptionKinds)[number];
  /** Whether it still occurred after the last heal. */
  readonly recurs?: boolean;
  /** The innermost frames outside of libraries, or else outside of the runtime. */
  readonly frames: readonly { readonly function: string; readonly file?: string; readonly line?: number }[];
}

export interface ExcusedEvent {
  readonly status: 'excused';
  readonly level: RemarkLevel;
  /** The row of the table of excuses, such as `service-down`, or a kind of event that is never a violation, such as `logged-exception`. */
  readonly excuse: string;
  /** Equal for the same event in any run, so it has no times, addresses or node names. */
  readonly signature: string;
  /** What happened the first time, as a clause that can stand alone. */
  readonly sentence: string;
  /** Why it is excused, as a clause that fits after "because". */
  readonly reason: string;
  readonly count: number;
  readonly exception?: LoggedException;
  /** It came before the run's violation, and may explain it. */
  readonly mayBeCause?: true;
}

export function eventKey({ excuse, signature }: ExcusedEvent): string {
  return `${excuse} ${signature}`;
}

type Described = Omit<ExcusedEvent, 'status' | 'count'> & Partial<Pick<ExcusedEvent, 'count'>>;

export function excused(event: Described): ExcusedEvent {
  return { status: 'excused', count: 1, ...event };
}

/** The `excuse` of an outage during a fault, which almost every run has. */
export const faultOutage = 'fault-outage';
/** The `excuse` of a node that keeps sending an old term of Raft. Its sentence has its own count. */
export const staleTerm = 'stale-term';

/** Exceptions that suggest a bug come first, and logged outage errors last. Otherwise the rarest comes first. */
export function mostTellingFirst<Event extends ExcusedEvent>(events: readonly Event[]): readonly Event[] {
  const rank = ({ exception }: Event): number => exceptionKinds.indexOf(exception?.kind ?? 'error');
  const isOver = ({ exception }: Event): number => Number(exception?.recurs === false);
  return events.toSorted((a, b) => rank(a) - rank(b) || isOver(a) - isOver(b) || a.count - b.count);
}

/** Such as `app logged an exception in save (app.py:12): KeyError: 'id'`. */
export function exceptionText({ node, message, kind, frames: [frame] }: LoggedException): string {
  const file = frame?.file === undefined ? '' : ` (${frame.file.split('/').at(-1)}:${frame.line})`;
  const place = frame === undefined ? '' : ` in ${frame.function}${file}`;
  return `${kind === 'dead-thread' ? `a thread of ${node} died of an exception` : `${node} logged an exception`}${place}: ${message}`;
}

/** An exception's sentence names one node, but the count is that of its whole role. */
export function timesText({ count, exception }: ExcusedEvent): string {
  if (count === 1) return 'once';
  return `${plural(count, 'time')}${exception === undefined ? '' : ', counting any replicas'}`;
}

/** What a violation's verdict says about the exception that most likely explains it. Outage errors are expected after a fault, and others may have ceased. */
export function leadingException(events: readonly ExcusedEvent[] = []): string | undefined {
  const [first] = mostTellingFirst(
    events.filter(
      ({ exception }) => (exception?.kind ?? 'outage') !== 'outage' && exception?.recurs !== false,
    ),
  );
  return first && `after a fault, ${first.sentence}${first.count === 1 ? '' : ` (${timesText(first)})`}`;
}
