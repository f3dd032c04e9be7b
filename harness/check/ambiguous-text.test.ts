// Reading a file loses nothing: where its text has two meanings, both are checked.

import { describe, expect, it } from 'vitest';
import * as fc from '../../checkers/fast-check.fixture.ts';
import { sampleSize } from '../../checkers/sample-size.fixture.ts';
import { checkText } from './recorded-file.fixture.ts';

const verdictOf = async (text: string, flags = '') =>
  /^(?:\w+)/.exec(await checkText(text, flags))?.[0].toLowerCase();
const table = (...rows: string[]) => ['client,op,key,value,start_ms,end_ms', ...rows].join('\n');

async function expectQuestion(
  text: string,
  example: string,
  verdicts: Record<string, string>,
): Promise<void> {
  const output = await checkText(text);
  expect(output).toMatch(/^unknown/i);
  expect(output).toContain(example);
  for (const [answer, verdict] of Object.entries(verdicts)) {
    expect(output).toContain(` ${verdict} with --assume ${answer}`);
    expect(await verdictOf(text, `--assume ${answer}`)).toBe(verdict);
  }
}

describe('a table', () => {
  it.each(['#b', '//b'])('has operations on the key %s, though it comes first', async (key) => {
    const rows = [
      `${key},1,put,x,4,5`,
      `${key},1,put,y,6,7`,
      '#a comment, with commas',
      `${key},2,get,x,8,9`,
    ];
    expect(await verdictOf(['key,client,op,value,start_ms,end_ms', ...rows].join('\n'))).toBe('invalid');
  });

  it.each([
    ['1.1', '1.10'],
    ['1000', '1e3'],
  ])('asks whether %s and %s are one value, if both are written', async (one, other) => {
    const writes = [`1,put,k,${one},0,1`, `1,put,k,${other},2,3`];
    await expectQuestion(
      table(...writes, `2,get,k,${one},4,5`),
      `line 2 has ${one}, and line 3 has ${other}`,
      {
        'cells-are-numbers': 'valid',
        'cells-are-text': 'invalid',
      },
    );
    expect(await verdictOf(table(...writes, `2,get,k,${other},4,5`))).toBe('valid');
    expect(await verdictOf(table(`1,put,k,${one},0,1`, `2,get,k,${other},4,5`))).toBe('valid');
  });

  it('appends digits to a string, or numbers to a list', async () => {
    const appends = ['1,append,k,1,0,1', '1,append,k,2,2,3'];
    expect(await verdictOf(table(...appends, '2,get,k,12,4,5'))).toBe('valid');
    expect(await verdictOf(table(...appends, '2,get,k,21,4,5'))).toBe('invalid');
    expect(await verdictOf(table(...appends, '2,read,k,"[1,2]",4,5'), '--model list')).toBe('valid');
  });

  it('asks whether spaces belong to a value, unless they align the header too', async () => {
    const appends = table('1,append,k,a ,0,1', '1,append,k,b ,2,3', '2,get,k,a b ,4,5');
    await expectQuestion(appends, 'line 2 has the cell "a "', {
      'spaces-are-padding': 'invalid',
      'spaces-are-text': 'valid',
    });
    const stale = table('1,put,k,a,0,1', '1,put,k,a ,2,3', '2,get,k,a,4,5');
    expect(await verdictOf(stale)).toBe('unknown');
    expect(await verdictOf(stale.replaceAll(',', ', '))).toBe('valid');
    expect(await verdictOf(table('1, put, k, a, 0, 1', '2,get,k,a,4,5'))).toBe('valid');
    expect(await verdictOf(table('1,put,k,1 ,0,1', '2,get,k, 1,4,5'))).toBe('valid');
  });

  it('of a correct store can be read as valid in any order of its rows, however coarse its times', async () => {
    const call = fc.record({
      client: fc.nat({ max: 1 }),
      key: fc.constantFrom('a', 'b'),
      isWrite: fc.boolean(),
      wait: fc.nat({ max: 1 }),
      length: fc.nat({ max: 1 }),
      rank: fc.nat(),
    });
    const property = fc.property(fc.array(call, { minLength: 2, maxLength: 10 }), async (calls) => {
      const stored = new Map([
        ['a', 0],
        ['b', 0],
      ]);
      let now = 0;
      const rows = calls.map(({ client, key, isWrite, wait, length, rank }, at) => {
        if (isWrite) stored.set(key, at + 1);
        const start = now + wait;
        now = start + length;
        return { rank, row: [client, isWrite ? 'write' : 'read', key, stored.get(key), start, now].join() };
      });
      const finalReads = [...stored].map(([key, value]) => `2,read,${key},${value},99,100`);
      fc.pre(calls.some(({ isWrite }) => isWrite));
      const shuffled = rows.toSorted((a, b) => a.rank - b.rank).map(({ row }) => row);
      expect(
        await verdictOf(
          table(...shuffled, ...finalReads),
          '--model register --initial 0 --assume rows-unordered',
        ),
      ).toBe('valid');
    });
    await fc.assert(property, { numRuns: sampleSize(40, 500) });
  });

  it('asks whether its rows order the calls of one instant, if that order gives a violation', async () => {
    const rows = ['0,write,k,1,3,4', '0,write,k,2,7,7', '0,read,k,2,7,7'];
    expect(await verdictOf(table(...rows))).toBe('valid');
    await expectQuestion(table(...rows.toReversed()), 'lines 2 and 3', {
      'rows-in-order': 'invalid',
      'rows-unordered': 'valid',
    });
    const lost = table('0,write,a,1,5,5', '0,write,b,1,5,5', '0,read,a,1,8,9', '0,read,b,,10,11');
    expect(await verdictOf(lost, '--consistency read-your-writes')).toBe('invalid');
  });

  it.each([
    ['id', '1', '#2', '3'],
    ['node', 'n1', '// n2', 'n1'],
    ['node', 'n1', '#n1', 'n2'],
  ])('counts a row that was commented out before its %s: %s, %s', async (name, ...[one, two, three]) => {
    const rows = [
      `${name},op,value,start_ms,end_ms`,
      `${one},write,1,0,1`,
      `${two},write,2,2,3`,
      `${three},read,1,4,5`,
    ];
    expect(await checkText(rows.join('\n'))).toMatch(/^VALID[^]*commented out/);
  });

  it('asks whether a row is commented out, if its key is also there without the marker', async () => {
    const rows = [
      'key,op,value,start_ms,end_ms',
      'x,write,1,0,1',
      '#x,write,2,2,3',
      '#x,read,,4,5',
      'x,read,1,6,7',
    ];
    await expectQuestion(rows.join('\n'), 'line 3 begins with "#x"', {
      'marked-rows-are-comments': 'valid',
      'marked-rows-are-data': 'invalid',
    });
  });

  it('names its functions if no model has them all', async () => {
    expect(await checkText(table('1,put,k,a,0,1', '2,gte,k,a,4,5'))).toContain('operations ("put", "gte")');
  });

  it('has no line order to assume', async () => {
    const text = table('1,put,k,a,0,1', '2,get,k,a,4,5');
    expect(await verdictOf(text, '--assume time-order')).toBe('valid');
    expect(await checkText(text, '--assume line-order')).toMatch(
      /^refused: h: --assume line-order cannot apply/,
    );
  });

  it('keeps the order between instant calls and the calls around them', async () => {
    const rows = ['0,write,k,1,0,1', '0,write,k,2,2,7', '0,read,k,2,7,7'];
    expect(await verdictOf(table(...rows, '0,read,k,1,7,7'))).toBe('invalid');
    expect(await verdictOf(table(...rows, '0,write,k,3,7,7', '0,read,k,2,7,9'))).toBe('invalid');
  });
});

it('whole calls in JSON Lines ask about the calls of one instant, as a table does', async () => {
  const calls = [
    ['read', 2, 7, 7],
    ['write', 2, 7, 7],
    ['write', 1, 3, 4],
  ];
  const lines = calls.map(
    ([f, value, start, end]) => `${JSON.stringify({ process: 0, f, value, start, end })}\n`,
  );
  await expectQuestion(lines.join(''), 'lines 1 and 2', {
    'rows-in-order': 'invalid',
    'rows-unordered': 'valid',
  });
});

describe.each([0n, 1_700_000_000_000_000_000n])('logs that were joined, with times from %d', (origin) => {
  const call = (process: number, f: string, value: number, start: number) =>
    ['invoke', 'ok'].map((type, at) => {
      const given = f === 'write' || type === 'ok' ? `,"value":${value}` : '';
      return `{"type":"${type}","process":${process},"f":"${f}"${given},"time":${origin + BigInt(start + at)}}\n`;
    });
  const log = (...calls: string[][]) => calls.flat().join('');

  it.each([1, 0])('are checked in both orders if the second has process %i', async (other) => {
    const stale = log(call(0, 'write', 1, 1), call(0, 'read', 1, 7), call(other, 'write', 2, 3));
    await expectQuestion(stale, 'backward on line 5', { 'line-order': 'valid', 'time-order': 'invalid' });
    const correct = log(call(0, 'write', 2, 5), call(other, 'write', 1, 1), call(other, 'read', 2, 5));
    await expectQuestion(correct, 'backward on line 3', { 'line-order': 'invalid', 'time-order': 'valid' });
  });

  it('get the verdict on which both orders agree', async () => {
    expect(await verdictOf(log(call(0, 'write', 1, 5), call(0, 'read', 1, 7), call(1, 'write', 2, 1)))).toBe(
      'valid',
    );
    const stale = [call(0, 'write', 1, 3), call(0, 'write', 2, 5), call(0, 'read', 1, 7)];
    expect(await verdictOf(log(...stale, call(1, 'write', 3, 1)))).toBe('invalid');
  });

  it("do not depend on the times of the nemesis's lines", async () => {
    const kill = (time: string) => [`{"type":"info","process":"nemesis","f":"kill"${time}}\n`];
    const [first, second] = [call(0, 'write', 1, 1), call(0, 'write', 2, 5)];
    expect(await verdictOf(log(first, second, call(1, 'read', 1, 3), kill('')))).toBe('unknown');
    expect(await verdictOf(log(first, second, call(1, 'read', 1, 6), kill(`,"time":${origin + 2n}`)))).toBe(
      'invalid',
    );
  });

  it('follow their lines if those have indices', async () => {
    const lines = [call(0, 'write', 1, 1), call(0, 'read', 1, 7), call(1, 'write', 2, 3)].flat();
    const indexed = lines.map((line, at) => line.replace('{', `{"index":${at},`)).join('');
    expect(await verdictOf(indexed)).toBe('valid');
    expect(await verdictOf(indexed, '--assume time-order')).toBe('invalid');
  });

  it('cannot be put in time order if a call has no time, or ends before it begins', async () => {
    const [start = '', end = ''] = call(0, 'write', 1, 5);
    const refusalOf = (completion: string) => checkText(start + completion, '--assume time-order');
    expect(await refusalOf(end.replace(/,"time":\d+/, ''))).toMatch(/^refused: .* not every call has a time/);
    expect(await refusalOf(call(0, 'write', 1, 1)[1] ?? '')).toMatch(
      /^refused: .* ends on line 2 begins at a later/,
    );
  });
});
