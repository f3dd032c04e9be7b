import { describe, expect, it } from 'vitest';
import { HistoryFileError, parseHistory } from '../read-history-file.ts';

const ops = (...all: string[]) => all.join('\n');
const read = (text: string, keyed?: boolean) => parseHistory(text, 'h', { keyed });
const values = (text: string, keyed?: boolean) =>
  [...read(text, keyed).history].map(({ type, process, f, key, value, error }) => [
    type,
    process,
    f,
    key,
    value,
    error,
  ]);

function complaint(text: string, keyed?: boolean): string {
  try {
    read(text, keyed);
  } catch (error) {
    expect(error).toBeInstanceOf(HistoryFileError);
    return (error as Error).message;
  }
  throw new Error('it was not refused');
}

describe('a history of Jepsen', () => {
  const one = '{:type :invoke, :process 0, :f :read, :value nil}';
  const two = '{:type :ok, :process 0, :f :read, :value 3}';
  it.each([
    ['maps alone', ops(one, two)],
    ['a vector', `[${one}\n${two}]`],
    ['a vector with commas and comments', `; x\n[${one},, ; y\n #_{:a 1} ${two},]\n`],
    ['a list', `(${one} ${two})`],
    ['records', `#jepsen.history.Op${one} #knossos.op.Op ${two}`],
    ['maps over several lines', ops(one, two).replaceAll(', ', '\n')],
    [
      'symbols and strings for names',
      ops(one, two).replace(':invoke', 'invoke').replace(':f :read', ':f "read"'),
    ],
    ['a byte order mark', `\ufeff${one}${two}`],
    [
      'JSON as of elle-cli',
      '[{"type":"invoke","process":0,"f":"read"},\n{"type":"ok","process":0,"f":"read","value":3}]',
    ],
    ['a log', 'INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0   :ok  :read   3\n'],
  ])('is read from %s', (_, text) => {
    expect(values(text)).toEqual([
      ['invoke', 0, 'read', undefined, undefined, undefined],
      ['ok', 0, 'read', undefined, 3, undefined],
    ]);
  });

  it('keeps errors, ops of the nemesis and other named processes, and unknown fields', () => {
    const { history, notes } = read(
      ops(
        '{:index 1, :time 7, :type :invoke, :process 0, :f :cas, :value [1 2], :node "n1"}',
        '{:index 3, :time 5, :type :info, :process :nemesis, :f :kill, :value {"n1" :killed}}',
        '{:index 4, :time 9, :type :info, :process :watch, :f :look, :clock-offsets {"n1" 0.5}}',
        '{:index 9, :time 9, :type :info, :process 0, :f :cas, :value [1 2], :error [:no-client "gone"]}',
        '{:index 10, :time 9, :type :info, :process :nemesis, :f :kill, :value {"n2" :killed}}',
      ),
    );
    expect(history.error(3)).toEqual({ code: 'no-client', message: 'gone' });
    expect(history.partner(1)).toBe(4);
    expect(history.value(1)).toEqual({ n1: ':killed' });
    expect(history.op(2)).toMatchObject({
      process: 'nemesis',
      ext: { 'faultline/process': 'watch', 'clock-offsets': { n1: 0.5 } },
    });
    expect([history.node(0), history.time(1)]).toEqual(['n1', 7]);
    expect(notes).toEqual([
      '1 timestamp goes backward, so line order is used',
      'indices are renumbered from 0',
    ]);
  });

  it('renumbers a process that continues after info', () => {
    const lives = '0 invoke,0 info,0 invoke,1 invoke,0 ok,1 info,1 invoke,2 invoke,2 ok,1 ok'.split(',');
    const { history, notes } = read(
      lives.map((op) => op.replace(/(.) (.*)/u, '{:process $1, :type :$2, :f :read, :time 0}')).join('\n'),
    );
    // After info, process 0 continues as 1, so process 1 gets another number.
    expect(Array.from({ length: history.length }, (_, index) => history.process(index))).toEqual([
      0, 0, 1, 2, 1, 2, 3, 4, 4, 3,
    ]);
    expect(notes).toEqual([
      'a process is reused after an info (2 times, first on line 3), although that operation may still take effect; it is treated as a new process',
    ]);
  });

  it('reads an error in place of a value in a log', () => {
    const text = ops('INFO jepsen.util - 0 :invoke :write 1', 'INFO jepsen.util - 0 :info :write :timed-out');
    expect(values(text)[1]).toEqual(['info', 0, 'write', undefined, undefined, { code: 'timed-out' }]);
  });

  it.each<[string, string, string]>([
    [
      'an unknown type',
      `${one}\n {:type :okay, :process 0, :f :read}`,
      'h:2:2: type is "okay"; expected invoke, ok, fail or info',
    ],
    ['no f', '{:type :invoke, :process 0}', 'h:1:1: f is missing; expected a keyword or a string'],
    [
      'a negative process',
      '{:type :invoke, :process -1, :f :read}',
      'h:1:1: process is -1; expected a non-negative integer',
    ],
    ['a second completion', ops(one, two, two), 'h:3:1: process 0 completes read without invoking it'],
    [
      'a completion after info',
      ops(one, two.replace(':ok', ':info'), two),
      'h:3:1: process 0 completes read without invoking it',
    ],
    [
      'an index twice',
      ops(one, two).replaceAll('{', '{:index 4, '),
      'h:2:1: index 4 appears twice; indices must be unique',
    ],
    [
      'an index that goes back',
      ops(one.replace('{', '{:index 4, '), two.replace('{', '{:index 3, ')),
      'h:2:1: index decreases from 4 to 3',
    ],
    ['no map', `[${one} 3]`, 'h:1:52: invalid EDN op: found 3; expected an op map'],
    ['nothing', '[]', 'h: contains no operations'],
    [
      'an op in a log that is none',
      'INFO jepsen.util - 0 :invoke :read nil\nINFO jepsen.util - 0 :okay :read nil\n',
      'h:2: found INFO jepsen.util - 0 :okay :read nil; expected PROCESS :TYPE :F VALUE',
    ],
    [
      'two arrays',
      '[{"type":"invoke","process":0,"f":"read"}] []',
      'h:1:44: found "[]"; expected the end of the file',
    ],
    [
      'a name twice',
      '[\n {"type":"invoke","type":"ok"}]',
      'h:2:19: invalid JSON op: the name "type" appears twice',
    ],
  ])('with %s is rejected with its place', (_, text, message) => {
    expect(complaint(text)).toContain(message);
  });
});

describe('pairs of key and value', () => {
  const text = ops(
    '{:type :invoke, :process 0, :f :write, :value [7 3]}',
    '{:type :invoke, :process 1, :f :read, :value ["7" nil]}',
    '{:type :info, :process 0, :f :write, :value nil, :error :timeout}',
    '{:type :ok, :process 1, :f :read, :value ["7" nil]}',
  );

  it('are split if detected or requested, and the keys 7 and "7" stay different', () => {
    const due = [
      ['invoke', 0, 'write', '7', 3, undefined],
      ['invoke', 1, 'read', '"7"', undefined, undefined],
      ['info', 0, 'write', '7', undefined, { code: 'timeout' }],
      ['ok', 1, 'read', '"7"', undefined, undefined],
    ];
    expect(values(text)).toEqual(due);
    expect(values(text, true)).toEqual(due);
    expect(read(text).notes[0] ?? '').toContain('no op has a time');
    expect(read(text).notes[1]).toBe(
      'line 2 reads [key nil], so all values are treated as [key value] pairs; pass --no-keyed if they are not',
    );
    expect(values(text, false)[0]?.[4]).toEqual([7, 3]);
  });

  it('must be used for all values', () => {
    const bad = text.replace('[7 3]', '7');
    expect(complaint(bad)).toBe(
      'h:1:1: value is 7; a multi-key history needs [key value] pairs (read as EDN)',
    );
  });

  it('are split in JSON lines of other tools on request', () => {
    const line = '{"type":"invoke","process":0,"f":"write","value":["a",3],"time":1}\n';
    expect(values(line, true)).toEqual([['invoke', 0, 'write', 'a', 3, undefined]]);
  });

  it('are never checked if nil may be a version or an absent key', () => {
    const cas = '{:type :invoke, :process 0, :f :cas, :value [nil [3 4]]}';
    expect(complaint(cas)).toContain('h:1:1: cas has the value [null,[3,4]], where nil');
    const versions = '{:type :invoke, :process 0, :f :read, :value [1 [nil nil]]}';
    expect(complaint(versions)).toContain('which suggests a versioned register');
  });
});

it('notes that indices are renumbered, also where one is missing', () => {
  const indices = [0, undefined, 1, 2];
  const lines = indices.map((index, process) =>
    JSON.stringify({ index, type: 'invoke', process, f: 'read', time: process }),
  );
  expect(parseHistory(`${lines.join('\n')}\n`, 'h').notes).toContain('indices are renumbered from 0');
});
