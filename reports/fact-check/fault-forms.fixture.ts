// The sentences about faults, the state of nodes and possible causes, checked against a replay of the nemesis.

import { isOk, precedes, type RecordedCall } from './recorded-calls.fixture.ts';
import { observed, written } from './register-forms.fixture.ts';
import {
  type Evidence,
  type Form,
  form,
  integer,
  oneOf,
  operation,
  pattern,
  rest,
  time,
  word,
} from './sentence-forms.fixture.ts';

interface Outcome {
  readonly status: string;
  readonly evidence: {
    readonly nodes?: Readonly<
      Record<
        string,
        { readonly status: string; readonly now?: string; readonly byMs?: number; readonly rate?: number }
      >
    >;
    readonly grudge?: Readonly<Record<string, readonly string[]>>;
    readonly note?: string;
    readonly replaces?: boolean;
    readonly nothingLeft?: boolean;
  };
}

function outcomeOf({ reply }: RecordedCall): Outcome {
  return (reply?.value ?? { status: 'unknown', evidence: {} }) as unknown as Outcome;
}

const states = ['was down', 'was paused', 'was cut off from the majority', 'had a skewed clock'] as const;
type State = (typeof states)[number];

/** Whether the node is in the state after the call; undefined if the call does not change that. */
function isInState(
  call: RecordedCall,
  node: string,
  state: State,
  nodes: readonly string[],
): boolean | undefined {
  const { status, evidence } = outcomeOf(call);
  if (state === 'was cut off from the majority') {
    if (!call.f.endsWith('-partition') || status !== 'applied') return undefined;
    const isBlocked = (a: string, b: string): boolean => evidence.grudge?.[a]?.includes(b) === true;
    return (
      nodes.filter((other) => !isBlocked(node, other) && !isBlocked(other, node)).length * 2 <= nodes.length
    );
  }
  const seen = evidence.nodes?.[node];
  if (seen?.status !== 'applied' || call.f.endsWith('-clock') !== (state === 'had a skewed clock'))
    return undefined;
  if (state === 'had a skewed clock') return call.f !== 'reset-clock';
  return seen.now === (state === 'was down' ? 'dead' : 'paused');
}

interface Period {
  readonly node: string;
  readonly injection: RecordedCall;
  readonly heal: RecordedCall | undefined;
}

function periodsOf({ nemesis, nodes }: Evidence, node: string, state: State): Period[] {
  const changes = nemesis.filter((call) => isInState(call, node, state, nodes) !== undefined);
  return changes.flatMap((injection, i) =>
    isInState(injection, node, state, nodes) ? [{ node, injection, heal: changes[i + 1] }] : [],
  );
}

const faultNames: Readonly<Record<string, readonly [name: string, heal: string]>> = {
  'start-partition': ['partition', 'stop-partition'],
  kill: ['kill', 'start'],
  pause: ['pause', 'resume'],
  'power-off': ['power', 'power-on'],
  'bump-clock': ['clock', 'reset-clock'],
  'strobe-clock': ['clock', 'reset-clock'],
  'rate-clock': ['clock', 'reset-clock'],
};

/** A kill has not struck while a node that it ends still answers. */
function struckTime({ all }: Evidence, injection: RecordedCall): number {
  const { nodes = {} } = outcomeOf(injection).evidence;
  const answers = all.filter(
    (call) =>
      isOk(call) &&
      nodes[call.node ?? '']?.now === 'dead' &&
      injection.start < call.end &&
      call.end < injection.end,
  );
  return Math.max(injection.startTime, ...answers.map(({ endTime }) => endTime));
}

/** ` (kill)` or ` (kill, 1.0 s to 2.0 s)`: gives the periods of a node that it can mean. Only a fault that is not listed has times. */
const fault = pattern(
  / \((\w+)[^)]*?(?:, (\S+ s) to (\S+ s|the end))?\)$/,
  ([, name, from, to = ''], evidence) =>
    (node: string, wanted?: State): Period[] => {
      const is = (text: string, nanos: number): boolean =>
        time(text, evidence).some(([, isTime]) => isTime(nanos));
      const listed = faultsInWindow(evidence).map(({ injection }) => injection);
      const answeredWithin = ({ injection, heal }: Period): boolean =>
        evidence.all.some(
          (call) =>
            call.node === node &&
            isOk(call) &&
            precedes(injection, call) &&
            call.end < (heal?.start ?? Infinity),
        );
      return (wanted === undefined ? states : [wanted]).flatMap((state) =>
        periodsOf(evidence, node, state).filter((period) => {
          const { injection, heal } = period;
          const hasTimes =
            from === undefined
              ? listed.includes(injection)
              : is(from, struckTime(evidence, injection)) &&
                (heal === undefined ? to === 'the end' : is(to, heal.endTime));
          const isStopped = state === 'was down' || state === 'was paused';
          return faultNames[injection.f]?.[0] === name && hasTimes && !(isStopped && answeredWithin(period));
        }),
      );
    },
);

/** The claim of the node that was the latest at the time. */
function claimAt({ leaders }: Evidence, node: string, nanos: number): number | undefined {
  return leaders.findLast((line) => line.node === node && line.time <= nanos)?.term;
}

const term = pattern(/(?: \(term (\d+)\))?/, ([, number = '0']) => Number(number));

export const nodeLines: readonly Form[] = [
  form`${word} answered ${operation} ${time} before a fault hit it${fault}`(
    (evidence, node, call, is, periods) =>
      call.node === node &&
      periods(node).some(
        ({ injection }) => call.end < injection.end && is(struckTime(evidence, injection) - call.endTime),
      ),
  ),
  form`${word} answered ${operation} while a fault was being injected${fault}`(
    (_, node, call, periods) =>
      call.node === node &&
      periods(node).some(({ injection }) => injection.start < call.end && call.end < injection.end),
  ),
  form`${word} answered ${operation} while it ${oneOf(...states)}${fault}`(
    (_, node, call, state, periods) =>
      call.node === node &&
      periods(node, state).some(
        ({ injection, heal }) => precedes(injection, call) && call.end < (heal?.start ?? Infinity),
      ),
  ),
  form`${word} ${oneOf(...states)} during part of ${operation}${fault}`(
    (_, node, state, call, periods) =>
      call.node === node &&
      periods(node, state).some(
        ({ injection, heal }) => call.end > injection.end && call.start < (heal?.start ?? Infinity),
      ),
  ),
  form`the fault on ${word} was ending when ${operation} began${fault}`(
    (_, node, call, periods) =>
      call.node === node &&
      periods(node).some(
        ({ heal }) => heal !== undefined && heal.start < call.start && call.start < heal.end,
      ),
  ),
  form`the fault on ${word} had ended ${time} before ${operation} began${fault}`(
    (_, node, is, call, periods) =>
      call.node === node &&
      periods(node).some(
        ({ heal }) => heal !== undefined && precedes(heal, call) && is(call.startTime - heal.endTime),
      ),
  ),
  form`${word} ${oneOf('had just become leader', 'became leader around that time')}: it was first seen as leader${term} at ${time}, ${time} ${oneOf('before', 'after')} ${operation} completed`(
    ({ leaders }, node, _, number, isTime, isGap, side, call) => {
      const claims = leaders.filter((line) => line.node === node && line.term === number);
      return (number === 0 ? claims : claims.slice(0, 1)).some(
        ({ time: at }) => isTime(at) && isGap(side === 'before' ? call.endTime - at : at - call.endTime),
      );
    },
  ),
  form`several nodes were last seen as leader when ${operation} began: ${rest}`((evidence, call, text) => {
    const claims = [...text.matchAll(/(n\d+)(?: \(term (\d+)\))?/g)];
    return (
      claims.length > 1 &&
      claims.every(
        ([, node = '', number = '0']) => claimAt(evidence, node, call.startTime) === Number(number),
      )
    );
  }),
];

/** Reads `n1, n2`, `n1 back by 30 s` or `n1 at 1.5 times normal speed`. */
function claimsOnNodes(text: string): { node: string; byMs: number | undefined; rate: number | undefined }[] {
  const [, names = '', direction, seconds, rate] =
    /^(.*?)(?: (back|ahead) by ([\d.]+) s| at ([\d.]+) times normal speed)?$/.exec(text) ?? [];
  const byMs =
    seconds === undefined ? undefined : Math.round(Number(seconds) * (direction === 'back' ? -1000 : 1000));
  return names
    .split(', ')
    .map((node) => ({ node, byMs, rate: rate === undefined ? undefined : Number(rate) }));
}

const targets = pattern(
  /(?:: (.+?))?(?= \(\d[\d.]* s to )/,
  ([, text]) =>
    (injection: RecordedCall): boolean => {
      const { nodes, note } = outcomeOf(injection).evidence;
      const affected = Object.entries(nodes ?? {}).flatMap(([node, { status }]) =>
        status === 'applied' ? [node] : [],
      );
      if (nodes === undefined) return text === note;
      const claims = (text ?? '').split('; ').flatMap(claimsOnNodes);
      return (
        claims
          .map(({ node }) => node)
          .toSorted()
          .join() === affected.toSorted().join() &&
        claims.every(
          ({ node, byMs, rate }) =>
            nodes[node]?.byMs === byMs && nodes[node]?.rate?.toFixed(3) === rate?.toFixed(3),
        )
      );
    },
);

function window({ shown, culprit }: Evidence): readonly [from: number, to: number] {
  const moments = shown.flatMap(({ startTime, endTime }) => [startTime, endTime]).filter(Number.isFinite);
  return [Math.min(...moments), Math.min(culprit.endTime, Math.max(...moments))];
}

/** The injections that overlap the shown operations, with the calls that ended them. */
function faultsInWindow(evidence: Evidence): Omit<Period, 'node'>[] {
  const [from, to] = window(evidence);
  const effective = evidence.nemesis.filter(
    (call) => outcomeOf(call).status === 'applied' || outcomeOf(call).evidence.nothingLeft,
  );
  return effective
    .filter(({ f }) => f in faultNames)
    .map((injection) => ({
      injection,
      heal: effective.find(
        (call) =>
          precedes(injection, call) &&
          (call.f === faultNames[injection.f]?.[1] ||
            (call.f === injection.f && outcomeOf(call).evidence.replaces)),
      ),
    }))
    .filter(
      ({ injection, heal }) => struckTime(evidence, injection) <= to && (heal?.endTime ?? Infinity) >= from,
    );
}

export const faultLines: readonly Form[] = [
  form`${word}${targets} (${time} to ${time})`((evidence, name, areTargetsOf, isStart, isEnd) =>
    faultsInWindow(evidence).some(
      ({ injection, heal }) =>
        faultNames[injection.f]?.[0] === name &&
        areTargetsOf(injection) &&
        isStart(struckTime(evidence, injection)) &&
        heal !== undefined &&
        isEnd(heal.endTime),
    ),
  ),
  form`${word}${targets} (${time} to the end, not healed)`((evidence, name, areTargetsOf, isStart) =>
    faultsInWindow(evidence).some(
      ({ injection, heal }) =>
        faultNames[injection.f]?.[0] === name &&
        areTargetsOf(injection) &&
        isStart(struckTime(evidence, injection)) &&
        heal === undefined,
    ),
  ),
  form`${integer} more ${oneOf('faults', 'fault')} ${oneOf('had ended by then', 'came before the wrong answer')}; the report's nemesis log has them all`(
    (evidence, count) => faultsInWindow(evidence).length === evidence.section.length - 1 + count,
  ),
  form`none`((evidence) => faultsInWindow(evidence).length === 0),
];

/** The state that a node must have been in for a guess about it to make sense. */
const premises: Readonly<Record<string, State>> = {
  ...Object.fromEntries(
    ['write', 'delete'].flatMap((change): [string, State][] => [
      [
        `acknowledged the ${change} before a majority had it, and discarded it after a failover`,
        'was cut off from the majority',
      ],
      [`acknowledged the ${change} before it was replicated or written to disk`, 'was down'],
      [`acknowledged the ${change} before it was replicated or synced to disk`, 'was down'],
    ]),
  ),
  'answered from its own state without contacting a majority': 'was cut off from the majority',
  'relied on a leadership or lease that expired during the pause': 'was paused',
  'relied on a lease that it measured with the skewed clock': 'had a skewed clock',
  'answered after its restart before it had caught up': 'was down',
};

const nodeName = pattern(/n\d+/, ([node]) => node);

export const guesses: readonly Form[] = [
  form`${nodeName} may have ${oneOf(...Object.keys(premises))}`((evidence, node, guess) => {
    const { shown, culprit } = evidence;
    const isAboutWrite = guess.startsWith('acknowledged');
    const isAcknowledged = (call: RecordedCall): boolean =>
      isOk(call) && call !== culprit && (call.f === 'delete') === guess.includes('the delete');
    const answered = shown.some(
      (call) => call.node === node && (isAboutWrite ? isAcknowledged(call) : call === culprit),
    );
    return (
      answered &&
      periodsOf(evidence, node, premises[guess] as State).some(
        ({ injection }) =>
          injection.start < culprit.end && (!guess.includes('synced') || injection.f === 'power-off'),
      )
    );
  }),
  form`${nodeName} may have considered ${nodeName}'s lease expired, because its own clock was skewed`(
    (evidence, skewed, stale) => {
      const wasIn = (node: string, state: State): boolean =>
        periodsOf(evidence, node, state).some(({ injection }) => injection.start < evidence.culprit.end);
      return (
        stale === evidence.culprit.node &&
        skewed !== stale &&
        wasIn(stale, 'was cut off from the majority') &&
        wasIn(skewed, 'had a skewed clock')
      );
    },
  ),
  form`no fault had been applied yet, so this wrong answer does not need one`(({ nemesis, culprit }) =>
    nemesis.every((call) => !(call.f in faultNames) || precedes(culprit, call)),
  ),
  form`missing write-back: ${operation} had not completed when ${operation} began, so only some nodes may have had its value. A read must write its value to a majority before returning it`(
    ({ shown }, write, read) =>
      !precedes(write, read) &&
      shown.some((first) => precedes(first, read) && observed(first) === written(write)),
  ),
  // The other guesses, such as a retry, name no node, operation or time.
  form`${pattern(/(?!no fault)\D+/, () => true)}`(() => true),
];
