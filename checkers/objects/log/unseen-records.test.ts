import { describe, expect, it } from 'vitest';
import { budget, type RecordingFacts } from '../../checker.ts';
import { History, type NewOp } from '../../history/history.ts';
import type { Json } from '../../json.ts';
import { builtInChecker } from '../../registry.ts';

type Event = Omit<NewOp, 'time'>;

function call(fields: Omit<Event, 'type'>, result?: Json): Event[] {
  const { value: _, ...rest } = fields;
  return [
    { ...fields, type: 'invoke' },
    { ...rest, type: 'ok', ...(result !== undefined && { value: result }) },
  ];
}

const send = (value: string, offset?: number, key = 'l') =>
  call({ process: 0, f: 'send', key, value }, offset);
const poll = (from: number, records?: Json) =>
  call({ process: 1, f: 'poll', key: 'l', value: from }, records);
const phase = (value: string): Event[] => [
  { process: 'nemesis', f: 'phase', type: 'invoke', value },
  { process: 'nemesis', f: 'phase', type: 'info', value: { status: 'applied' } },
];

function check(calls: Event[][], allow: string[] = [], recording?: RecordingFacts) {
  const history = History.of(calls.flat().map((event, i) => ({ ...event, time: i * 1e6 })));
  return builtInChecker({ checker: 'log', allow }).check(history, budget({}), recording);
}

const firstDelivered = [send('a', 0), send('b', 1), poll(0, [[0, 'a']])];

describe('in a run', () => {
  const timedOut = (...polls: Event[][]) => [
    ...firstDelivered,
    phase('final'),
    ...polls,
    phase('final-timeout'),
  ];

  it('a record that is still missing at the final timeout is a violation', async () => {
    expect(await check(timedOut(poll(1, [])))).toMatchObject({
      validity: 'invalid',
      summary:
        'undelivered record on key l: a final poll at process 1 returned nothing, though process 0 had acknowledged "b" at offset 1 earlier',
      details: { unseen: 1, delivered: 1 },
    });
  });

  it('a clock fault does not excuse it, but an excuse for missed deadlines does', async () => {
    const fault: Event[] = [
      { process: 'nemesis', f: 'bump-clock', type: 'invoke' },
      { process: 'nemesis', f: 'bump-clock', type: 'info', value: { status: 'applied', evidence: {} } },
    ];
    const calls = [fault, ...timedOut(poll(1, []))];
    expect((await check(calls)).validity).toBe('invalid');
    const recording = { isPartial: false, deadlineExcuse: { reason: 'clock', isStall: false } };
    expect((await check(calls, [], recording)).validity).toBe('unknown');
  });

  it('a record whose send returned no offset is a violation too, also if a poll without a result missed it', async () => {
    const calls = [send('a'), phase('final'), poll(0), phase('final-timeout')];
    expect(await check(calls)).toMatchObject({ validity: 'invalid', details: { unseen: 1 } });
  });

  it.each(['unseen', 'lost'])(
    '--allow %s accepts it, and the summary does not claim delivery',
    async (kind) => {
      expect(await check(timedOut(poll(1, [])), [kind])).toMatchObject({
        validity: 'valid',
        summary: 'only allowed anomalies (1 unseen): 4 operations checked',
      });
    },
  );

  it('a late record is valid', async () => {
    const calls = [...firstDelivered, poll(1, []), phase('final'), poll(1, []), poll(1, [[1, 'b']])];
    expect(await check(calls)).toMatchObject({
      validity: 'valid',
      summary: 'every acknowledged record was delivered in order: 6 operations checked',
    });
  });

  it.each([
    ['the run was interrupted during its final polls', [...firstDelivered, phase('final'), poll(1, [])]],
    ['no final poll succeeded', timedOut()],
    ['only a lagging consumer found nothing', timedOut(poll(0, []))],
  ])('the verdict is unknown if %s', async (_, calls) => {
    expect(await check(calls)).toMatchObject({ validity: 'unknown', lacks: [{ of: 'final-polls' }] });
  });
});

describe('in a recorded history', () => {
  it('a record that a later poll missed makes the verdict unknown', async () => {
    const result = await check([...firstDelivered, poll(1, [])]);
    expect(result.validity).toBe('unknown');
    expect(result.summary).toMatch(/^no poll returned 1 acknowledged record, /);
  });

  it('records that no poll asked for are counted', async () => {
    expect(await check([...firstDelivered, send('c', 0, 'other')])).toMatchObject({
      validity: 'valid',
      summary:
        'polls returned 1 record in order, but never saw 2 other acknowledged records: 3 operations checked; not checked: 1 key on which no poll succeeded',
    });
  });

  it('a log that delivered nothing is not valid', async () => {
    expect(await check([poll(0, []), send('a', 0)])).toMatchObject({ validity: 'unknown' });
  });
});

describe("in Jepsen's Kafka workload", () => {
  const sent = call({ process: 0, f: 'send', value: [['send', 7, 'a']] }, [['send', 7, [0, 'a']]]);
  const polled = (records: Json) => call({ process: 1, f: 'poll', value: [['poll']] }, [['poll', records]]);
  const assign = (ext = {}) => call({ process: 1, f: 'assign', value: [7], ext }, [7]);
  const rewind = assign({ 'seek-to-beginning?': true });

  it.each([
    ['invalid', 'final polls never get the record', [sent, rewind, polled({})]],
    ['valid', 'they get it late', [sent, rewind, polled({}), polled({ 7: [[0, 'a']] }), polled({})]],
    ['unknown', 'an ordinary poll misses it', [sent, assign(), polled({})]],
    ['unknown', 'the consumer was rewound before the send', [rewind, sent, polled({})]],
    ['unknown', 'the history has no assignments', [sent, polled({})]],
  ])('%s if %s', async (validity, _, calls) => {
    expect(await check(calls)).toMatchObject({ validity });
  });
});
