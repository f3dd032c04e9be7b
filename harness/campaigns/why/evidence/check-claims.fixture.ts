// Parses the sentences that `why` highlights, and checks each against the raw journal, without the code that wrote them.

import { constants } from 'node:os';
import type { Activity, FileWrite, Transfer } from '../inspection/journal.ts';

export interface Claim {
  readonly text: string;
  /** When its step happened. */
  readonly time: number;
}

interface Facts {
  /** The events of the node that the sentence is about. */
  readonly own: readonly Activity[];
  readonly all: readonly Activity[];
  readonly time: number;
}

type Slots = Readonly<Partial<Record<string, string>>>;
type Check = (slots: Slots, facts: Facts) => boolean;

const operation = String.raw`operation \d+ \(.*\)`;
const range = String.raw`bytes (?<first>\d+)–(?<last>\d+) of (?<file>\S+?)`;
const subject = String.raw`(?<node>\S+)`;

const isData = (event: Activity): event is FileWrite =>
  event.kind === 'write' && !/\/nodes\/[^/]+\/[^/]+$/.test(event.path);
const sendsIn = (events: readonly Activity[]): readonly Transfer[] =>
  events.filter((event): event is Transfer => event.kind === 'send');
const errorOf = (name = ''): number => -constants.errno[name as 'EIO'];

function writeOf({ first, last, file = '' }: Slots, { own, time }: Facts): FileWrite | undefined {
  return own
    .filter(isData)
    .findLast(
      (write) =>
        write.time <= time &&
        write.path.endsWith(file) &&
        write.offset <= Number(first) &&
        Number(last) < write.offset + write.size,
    );
}

/** Whether a sync of the file began after the write, and had succeeded by this time. */
function wasSynced(write: FileWrite, until: number, own: readonly Activity[]): boolean {
  const later = own.filter(({ time }) => time > write.time && time <= until);
  return later.some(
    (start) =>
      start.kind === 'sync' &&
      (start.path ?? write.path) === write.path &&
      later.some(
        (end) =>
          end.kind === 'synced' && end.task === start.task && end.time >= start.time && end.result === 0,
      ),
  );
}

const wasDropped: Check = (slots, facts) => {
  const write = writeOf(slots, facts);
  const power = facts.own.filter((event) => event.kind === 'power').find(({ time }) => time >= facts.time);
  if (write === undefined || power === undefined) return false;
  const losses = power.losses
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line))
    .filter(({ path }) => path === write.path);
  if (slots['whole'] !== undefined) return losses.some(({ kind }) => kind !== 'content');
  const ranges: [number, number][] = losses.flatMap((loss) => [
    ...(loss.ranges ?? []),
    [loss.sizeAfter, loss.sizeBefore],
  ]);
  return (
    !wasSynced(write, power.time, facts.own) &&
    ranges.some(([from, to]) => from <= Number(slots['first']) && Number(slots['last']) < to)
  );
};

const hasReplied: Check = ({ remarks = '' }, { own, time }) => {
  const reply = sendsIn(own).find((send) => send.time === time && send.peer === 'controller');
  const request = own.findLast(
    (read) => read.kind === 'receive' && read.connection === reply?.connection && read.time <= time,
  );
  if (reply === undefined || request === undefined) return false;
  const between = own.filter((event) => event.time >= request.time && event.time <= time);
  const writes = between.filter(isData);
  const truths: readonly (readonly [RegExp, boolean])[] = [
    [/^$/, true],
    [
      /^without writing or syncing a file$/,
      writes.length === 0 && !between.some(({ kind }) => kind === 'synced'),
    ],
    [/^before \S+ was synced$/, writes.some((write) => !wasSynced(write, time, own))],
    [/^before writing it to \S+$/, own.some((event) => isData(event) && event.time > time)],
    [/^although that write had failed$/, writes.some(({ result, size }) => result < size)],
    [
      /^although that sync had failed$/,
      between.some((event) => event.kind === 'synced' && event.result !== 0),
    ],
    [
      /^without hearing from another node$/,
      between.every(
        (event) => event.kind !== 'receive' || [event.node, 'controller'].includes(event.peer ?? ''),
      ),
    ],
  ];
  return remarks
    .trim()
    .split(' and ')
    .every((remark) => truths.some(([form, isTrue]) => isTrue && form.test(remark)));
};

const forms: readonly (readonly [string, Check])[] = [
  [
    `A power loss dropped ${range}, which ${subject} had written (?:for|during) ${operation} and not synced`,
    wasDropped,
  ],
  [
    `${subject} wrote ${range} (?:for|during) ${operation}, and a power loss dropped (?<whole>the file), whose directory was not synced`,
    wasDropped,
  ],
  [`${subject} (?:acknowledged|answered) ${operation}(?<remarks>.*)`, hasReplied],
  [
    `${subject}'s write of ${range} (?:for|during) ${operation} (?:failed with (?<error>\\w+)|wrote only (?<count>\\d+) of \\d+ bytes)`,
    (slots, facts) => writeOf(slots, facts)?.result === Number(slots['count'] ?? errorOf(slots['error'])),
  ],
  [
    `The sync of ${subject}'s write of ${range} (?:for|during) ${operation} failed with (?<error>\\w+), which drops these bytes`,
    (slots, facts) =>
      writeOf(slots, facts) !== undefined &&
      facts.own.some(
        (event) =>
          event.kind === 'synced' && event.time === facts.time && event.result === errorOf(slots['error']),
      ),
  ],
  [
    `${subject} (?:gets (?<signal>SIG\\w+)|exits with an error).*`,
    ({ signal }, { own, time }) =>
      own.some(
        (event) =>
          event.kind === 'crash' &&
          event.time === time &&
          event.signal === (signal === undefined ? 0 : constants.signals[signal as NodeJS.Signals]),
      ),
  ],
];

/** A sentence of an unknown form counts as false. */
export function falseClaims(claims: readonly Claim[], all: readonly Activity[]): readonly string[] {
  const isTrue = ({ text, time }: Claim): boolean =>
    forms.some(([form, check]) => {
      const slots = new RegExp(`^${form}$`).exec(text)?.groups;
      const own = all.filter(({ node }) => node === slots?.['node']);
      return slots !== undefined && check(slots, { own, all, time });
    });
  return claims.filter((claim) => !isTrue(claim)).map(({ text }) => text);
}
