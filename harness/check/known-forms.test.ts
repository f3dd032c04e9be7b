// Histories as other tools write them: each form is checked rightly, or refused with its line. A form that is checked without being
// understood would give a wrong verdict.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ObjectCheckerName } from '../../checkers/registry.ts';
import { checkRecording } from './check-recording.ts';

let directory = '';
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-forms-'));
});
afterAll(() => rm(directory, { recursive: true }));

/** `0 add 1 => 1` is a call of process 0 and its completion, in EDN. `=> fail 1` and `=> info 1` have another type. */
function ednOf(calls: readonly string[]): string {
  return calls
    .flatMap((call) => {
      const [, process, f, value, type = 'ok', answer = 'nil', more = ''] =
        /^(\d+) (\S+) (.*?) => (?:(fail|info) )?(.*?)(?: ; (.*))?$/u.exec(call) ?? [];
      const op = (of: string, with_: string | undefined) =>
        `{:type :${of}, :process ${process}, :f :${f}, :value ${with_} ${more}}`;
      return [op('invoke', value), op(type, answer)];
    })
    .join('\n');
}

type Check = `model ${string}` | `workload ${ObjectCheckerName}`;

/** The verdict with its sentence, or why the file is refused. */
async function checked(text: string, check: Check): Promise<string> {
  const path = join(directory, 'h');
  await writeFile(path, text);
  const [kind, name = ''] = check.split(' ');
  const by = kind === 'model' ? { model: name } : { spec: { checker: name as ObjectCheckerName } };
  try {
    const { result } = await checkRecording(path, { ...limits, ...by }, { note() {} });
    return `${result.validity}: ${result.summary}`;
  } catch (error) {
    return `refused: ${(error as Error).message.replace(path, 'h')}`;
  }
}
const limits = { timeMs: 10_000, memoryBytes: 1e8, threads: 0, read: {} };

const sends = [
  '0 send [[:send 7 1] [:send 7 2] [:send 7 3]] => [[:send 7 [0 1]] [:send 7 [1 2]] [:send 7 [4 3]]]',
];
const poll = (records: string, process = 1) => `${process} poll [[:poll]] => [[:poll {7 [${records}]}]]`;

describe('Kafka, as Jepsen and Maelstrom record it', () => {
  it.each<[string, string[], string]>([
    [
      'all records in order, with gaps in the offsets',
      [...sends, poll('[0 1] [1 2]'), poll('[4 3]')],
      'valid',
    ],
    [
      'a record that was never sent',
      [...sends, poll('[0 1] [1 2] [4 3] [5 9]')],
      'invalid: unexpected record',
    ],
    [
      'a record whose send failed',
      ['0 send [[:send 7 1]] => fail [[:send 7 1]]', poll('[0 1]')],
      'invalid: unexpected',
    ],
    [
      'a send with an unknown outcome',
      [
        '0 send [[:send 7 1]] => info [[:send 7 1]]',
        '2 send [[:send 7 2]] => [[:send 7 [1 2]]]',
        poll('[0 1] [1 2]'),
      ],
      'valid',
    ],
    ['a record that no consumer got', [...sends, poll('[0 1]'), poll('[4 3]')], 'invalid: lost record'],
    [
      'a record that a new consumer should have got first',
      [...sends, poll('[1 2] [4 3]')],
      'invalid: lost record',
    ],
    [
      'a record that only another consumer got',
      [...sends, poll('[0 1] [1 2]', 2), poll('[0 1]'), poll('[4 3]')],
      'invalid: skipped',
    ],
    ['another record at an offset', [...sends, poll('[0 1] [1 3]')], 'invalid: two records at one offset'],
    ['a record at two offsets', [...sends, poll('[0 1] [1 2] [2 1] [4 3]')], 'invalid: duplicated record'],
    [
      'a consumer that goes back',
      [...sends, poll('[0 1] [1 2] [4 3]'), poll('[1 2]')],
      'invalid: consumer went backward',
    ],
    [
      'a send behind a later one',
      ['0 txn [[:send 7 1] [:send 7 2]] => [[:send 7 [3 1]] [:send 7 [2 2]]]', poll('[2 2] [3 1]')],
      'invalid: records out of order',
    ],
    [
      'a consumer that returns to the beginning',
      [
        ...sends,
        '1 assign [7] => [7]',
        poll('[0 1] [1 2] [4 3]'),
        '1 assign [7] => [7] ; :seek-to-beginning? true',
        poll('[0 1] [1 2]'),
      ],
      'valid',
    ],
    [
      'consumers of a group, which get logs from each other',
      [
        '1 subscribe [7] => [7]',
        '2 subscribe [7] => [7]',
        ...sends,
        poll('[0 1]'),
        poll('[1 2]', 2),
        poll('[4 3]'),
      ],
      'valid',
    ],
    [
      'a log that left and came back',
      [...sends, poll('[0 1] [1 2]', 2), poll('[0 1]'), `${poll('[4 3]')} ; :rebalance-log [{:keys [7]}]`],
      'valid',
    ],
    [
      'a poll that may have taken the record',
      [...sends, '2 poll [[:poll]] => info [[:poll]]', poll('[1 2] [4 3]')],
      'valid',
    ],
    [
      'a call that is not checked',
      [...sends, '1 commit_offsets {7 2} => nil', poll('[0 1]')],
      'refused: h:3: operation 2 is commit_offsets',
    ],
    [
      'an answer in another form',
      ['0 send [[:send 7 1]] => [[:send 7 {:offset 0}]]', poll('[0 1]')],
      'refused: h:2: operation 1 is send',
    ],
  ])('%s', async (_, calls, verdict) => {
    expect(await checked(ednOf(calls), 'workload log')).toContain(verdict);
  });
});

describe.each<[Check, [string, string[], string][]]>([
  [
    'workload bank',
    [
      ['numbered accounts', ['0 read nil => {0 30, 1 20}', '0 read nil => {0 25, 1 25}'], 'valid'],
      [
        'numbered accounts with a wrong total',
        ['0 read nil => {0 30, 1 20}', '0 read nil => {0 25, 1 20}'],
        'invalid: wrong total',
      ],
      ['a list of balances', ['0 read nil => [30 20]', '0 read nil => [25 25]'], 'valid'],
      [
        'a list with a wrong total',
        ['0 read nil => [30 20]', '0 read nil => [25 20]'],
        'invalid: wrong total',
      ],
      [
        'an account that is left out, since it is empty',
        ['0 read nil => {0 30, 1 20}', '0 read nil => {0 50}'],
        'valid',
      ],
      [
        'an account without a balance',
        ['0 read nil => {0 30, 1 20}', '0 read nil => {0 50, 1 nil}'],
        'invalid: missing balance',
      ],
      ['balances that are texts', ['0 read nil => {0 "30"}'], 'refused: h:2: operation 1 is read'],
    ],
  ],
  [
    'workload queue',
    [
      [
        'a drain until the queue was empty',
        ['0 enqueue 1 => 1', '1 dequeue nil => 1', '1 drain nil => :exhausted'],
        'valid',
      ],
      [
        'a drain that missed an element',
        ['0 enqueue 1 => 1', '1 drain nil => :exhausted'],
        'invalid: lost element',
      ],
      [
        'a drain with its elements',
        ['0 enqueue 1 => 1', '0 enqueue 2 => 2', '1 drain nil => [1 2]'],
        'valid',
      ],
      [
        'a drain that returns a number',
        ['0 enqueue 1 => 1', '1 drain nil => 1'],
        'refused: h:4: operation 2 is drain',
      ],
    ],
  ],
  [
    'workload set',
    [
      ['broadcast', ['0 broadcast 1 => 1', '1 read nil => [1]'], 'valid'],
      ['a lost broadcast', ['0 broadcast 1 => 1', '1 read nil => #{}'], 'invalid: missing element'],
      ['a range as text', ['0 add 1 => 1', '1 read nil => "#{0..5}"'], 'refused: h:4: operation 2 is read'],
      [
        'a call that no set has',
        ['0 topology {} => nil', '1 read nil => []'],
        'refused: h:1: operation 1 is topology',
      ],
    ],
  ],
  [
    'workload counter',
    [
      ['a fresh counter', ['0 read nil => nil', '0 add 4 => 4', '0 read nil => 4'], 'valid'],
      ['a counter that was lost', ['0 add 4 => 4', '0 read nil => nil'], 'invalid: impossible count'],
      [
        'inc and dec, with and without an amount',
        ['0 inc 5 => 5', '0 inc nil => nil', '0 dec 2 => 2', '0 read nil => 4'],
        'valid',
      ],
      ['a count as text', ['0 add 4 => 4', '0 read nil => "4"'], 'refused: h:4: operation 2 is read'],
    ],
  ],
  [
    'model counter',
    [
      ['a fresh counter', ['0 read nil => nil', '0 add 4 => "OK"', '0 read nil => 4'], 'valid'],
      ['a counter that was lost', ['0 add 4 => 4', '0 read nil => nil'], 'invalid'],
    ],
  ],
  [
    'model fenced-lock',
    [
      [
        'a client with its fence',
        [
          '0 acquire "r1" => {:client "a", :fence 1}',
          '0 release "r2" => {:client "a"}',
          '1 acquire "r3" => {:client "b", :fence 2}',
        ],
        'valid',
      ],
      [
        'a fence that goes back',
        [
          '0 acquire "r1" => {:client "a", :fence 2}',
          '0 release "r2" => {:client "a"}',
          '0 acquire "r3" => {:client "a", :fence 1}',
        ],
        'invalid: fencing token went backward',
      ],
      [
        'a release by another',
        ['0 acquire "r1" => {:client "a", :fence 2}', '1 release "r2" => {:client "b"}'],
        'invalid: lock released by a non-holder',
      ],
      ['ids of requests', ['0 acquire "r1" => 1', '0 release "r2" => nil', '1 acquire "r3" => 2'], 'valid'],
      [
        'ids of requests, and two holders',
        ['0 acquire "r1" => 1', '1 acquire "r2" => 2', '0 release "r3" => nil'],
        'invalid: two holders',
      ],
      ['an unknown map', ['0 acquire "a" => {:took 3}'], 'refused: h:2: the acquire returned'],
    ],
  ],
  [
    'model cas-register',
    [
      ['a cas that creates the key', ['0 cas [nil 6] => [nil 6]', '0 read nil => 6'], 'valid'],
      ['two of them', ['0 cas [nil 6] => [nil 6]', '1 cas [nil 7] => [nil 7]'], 'invalid'],
      [
        'a cas that deletes the key',
        ['0 write 6 => 6', '0 cas [6 nil] => [6 nil]', '0 read nil => nil'],
        'valid',
      ],
      [
        'what the store keeps for a value',
        ['0 write 6 => {:value 6, :version 1}', '0 read nil => {:value 6, :version 1}'],
        'valid',
      ],
      [
        'the same, and a stale read',
        ['0 write 6 => [1 6]', '0 write 7 => [2 7]', '0 read nil => [1 6]'],
        'invalid: stale read',
      ],
      ['a write that returns OK', ['0 write 6 => "OK"', '0 read nil => 6'], 'valid'],
      [
        'a write that may have stored either value',
        ['0 write "6" => 6', '0 read nil => 6'],
        'refused: h:2: a write of "6" returned 6',
      ],
      ['put and get', ['0 put 6 => 6', '0 get nil => 5'], 'invalid: value never written'],
    ],
  ],
  [
    'model map',
    [
      ['numbered keys', ['0 write {0 1, 1 1} => nil', '1 read [0 1] => {0 1, 1 1}'], 'valid'],
      [
        'numbered keys with a wrong value',
        ['0 write {0 1, 1 1} => nil', '1 read [0 1] => {0 1, 1 2}'],
        'invalid',
      ],
      ['nil for an absent key', ['0 cas {0 [nil 1]} => nil', '1 read [0 1] => {0 1, 1 nil}'], 'valid'],
    ],
  ],
  [
    'model kv-append',
    [
      [
        'a string that was never written',
        ['0 get nil => nil', '0 append "a" => nil', '0 get nil => "a"'],
        'valid',
      ],
    ],
  ],
])('%s', (check, histories) => {
  it.each(histories)('%s', async (_, calls, verdict) => {
    expect(await checked(ednOf(calls), check)).toContain(verdict);
  });
});

it('a refusal names what knows all calls of the file', async () => {
  const drained = ednOf(['0 enqueue 1 => 1', '1 drain nil => [1]']);
  expect(await checked(drained, 'model queue')).toBe(
    'refused: h:3: operation 2 is drain, but a queue supports only enqueue and dequeue; allowed: --workload queue',
  );
});

it.each<[string, string, Check, string]>([
  [
    'put and get in a table',
    'client,op,value,start_ms,end_ms\na,put,1,0,1\nb,get,1,2,3',
    'model register',
    'valid',
  ],
  [
    'the offset of a record among texts',
    'client,op,value,start_ms,end_ms\na,send,x,0,1\nb,poll,"[[0,""x""]]",2,3',
    'workload log',
    'valid',
  ],
  [
    'an amount that may be a count',
    'client,op,value,start_ms,end_ms\na,inc,1,0,1\nb,inc,2,2,3',
    'model counter',
    'refused: h:3: operation 2',
  ],
])('%s', async (_, text, check, verdict) => {
  expect(await checked(text, check)).toContain(verdict);
});
