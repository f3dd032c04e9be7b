import { describe, expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { check } from '../../linearizability/check.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { withKnownFields } from '../fields/known-fields.ts';
import { HistoryFileError, parseHistory } from '../read-history-file.ts';

/** Each op in short: type, process, function, key, value, and time in nanoseconds. */
function opsOf(...lines: string[]): string[] {
  const { history, format } = parseHistory(lines.join('\n'), 'h');
  expect(format).toBe('csv');
  return [...history].map(({ type, process, f, key = '', value, time }) =>
    [type, process, f, key, JSON.stringify(value) ?? '', time].join(' '),
  );
}

async function validityOf(...lines: string[]): Promise<string> {
  const { history } = parseHistory(lines.join('\n'), 'h');
  return (await check(history, casRegister(), budget({ timeMs: 10_000 }))).validity;
}

const notesOf = (...lines: string[]): readonly string[] => parseHistory(lines.join('\n'), 'h').notes;
const ignoredIn = (...lines: string[]) => withKnownFields(parseHistory(lines.join('\n'), 'h'), 'h').ignored;

const head = 'process,f,key,value,start_ms,end_ms';

describe('a table of operations', () => {
  it('is a history in the order of its times, whatever the order of its rows', () => {
    expect(opsOf(head, '7,read,x,5,3,4.5', '1,write,x,5,1,2')).toEqual([
      'invoke 1 write x 5 0',
      'ok 1 write x 5 1000000',
      'invoke 7 read x  2000000',
      'ok 7 read x 5 3500000',
    ]);
  });

  it('may have the results of reads in a column of their own', () => {
    expect(opsOf(`${head},type,output`, '1,write,x,5,1,2,ok,', '7,read,x,,3,4,ok,5').at(-1)).toBe(
      'ok 7 read x 5 3000000',
    );
  });

  it('distinguishes times since 1970 that differ by a nanosecond', () => {
    const rows = [
      'write,1,1766230000000000001,1766230000000000002',
      'write,2,1766230000000000003,1766230000000000004',
    ];
    expect(opsOf('f,value,start_ns,end_ns', ...rows).map((op) => op.split(' ').at(-1))).toEqual([
      '0',
      '1',
      '2',
      '3',
    ]);
  });

  it.each(['', '-1', 'NULL', 'NaN', '9223372036854775807'])(
    'has an unknown outcome if the end is %j',
    (end) => {
      expect(
        opsOf('f;key;value;type;start_s;end_s', `write;x;1;;7;${end}`, 'cas;x;"[1,2]";fail;8;9'),
      ).toEqual(['invoke 0 write x 1 0', 'invoke 1 cas x [1,2] 1000000000', 'fail 1 cas x [1,2] 2000000000']);
    },
  );

  it('notes that an end of -1 counts as an unknown outcome', () => {
    expect(notesOf('f,value,start_ns,end_ns', 'write,1,100,-1', 'read,1,200,300')).toContain(
      'end_ns is -1 (line 2), so the outcome is treated as unknown',
    );
  });

  it.each([
    ['success', 'true', 'false'],
    ['ok', 'True', 'False'],
    ['error', '', 'timeout'],
    ['exception', 'null', 'TimeoutError: no answer'],
  ])('treats a call that failed according to the column %s as unknown', async (name, good, bad) => {
    const rows = (seen: number) => [
      `f,value,start_ms,end_ms,${name}`,
      `write,1,1,2,${good}`,
      `write,2,3,4,${bad}`,
      `read,${seen},5,6,${good}`,
    ];
    expect(notesOf(...rows(1))[0]).toMatch(/^a failed call is treated as indeterminate \(line 3\)/);
    expect(await Promise.all([1, 2, 3].map((seen) => validityOf(...rows(seen))))).toEqual([
      'valid',
      'valid',
      'invalid',
    ]);
  });

  it.each(['failed', 'timed_out', 'HTTP status', 'code', 'message'])(
    'is rejected if only a column %s may mark failed calls',
    (name) => {
      const rows = [`f,value,start_ms,end_ms,${name}`, 'write,1,1,2,0', 'write,2,3,4,1'];
      expect(() => notesOf(...rows)).toThrow(`found the column ${name}, which may mark failed calls`);
      expect(ignoredIn(...rows.slice(0, 2))).toEqual([{ kind: 'field', name, count: 1 }]);
    },
  );

  it('gives a client another process after an unknown outcome', () => {
    const rows = [
      'process,f,value,type,start_ms,end_ms',
      '0,write,1,info,1,',
      '0,write,2,ok,5,6',
      '1,read,1,ok,7,8',
    ];
    expect(opsOf(...rows).map((op) => op.split(' ').slice(0, 3).join(' '))).toEqual([
      'invoke 0 write',
      'info 0 write',
      'invoke 2 write',
      'ok 2 write',
      'invoke 1 read',
      'ok 1 read',
    ]);
  });
});

describe('calls that end at the time at which others begin', () => {
  it('overlap if they are from different clients', async () => {
    expect(await validityOf(head, '1,write,x,5,1,2', '2,read,x,,2,3')).toBe('valid');
    expect(await validityOf(head, '1,write,x,5,1,2', '2,read,x,,2.000001,3')).toBe('invalid');
  });

  it('are sequential if they are from one client, which stays one process', async () => {
    const rows = [head, '1,write,x,5,1,2', '1,write,x,6,2,2', '1,write,x,7,2,3', '2,read,x,6,4,5'];
    expect(opsOf(...rows).map((op) => op.split(' ').slice(0, 5).join(' '))).toEqual([
      'invoke 1 write x 5',
      'ok 1 write x 5',
      'invoke 1 write x 6',
      'ok 1 write x 6',
      'invoke 1 write x 7',
      'ok 1 write x 7',
      'invoke 2 read x ',
      'ok 2 read x 6',
    ]);
    expect(await validityOf(...rows)).toBe('invalid');
  });

  it('overlap if the client makes concurrent calls', async () => {
    const rows = [head, '1,write,x,5,1,4', '1,write,x,6,2,3', '1,write,x,7,4,5', '2,read,x,5,6,7'];
    expect(await validityOf(...rows)).toBe('valid');
  });

  it('imply no order between two clients that continue at the same time', async () => {
    // Client 2 may have read before client 1 had written.
    const rows = [head, '1,write,x,5,1,2', '1,read,x,5,2,3', '2,read,x,,1,2', '2,read,x,,2,3'];
    expect(await validityOf(...rows)).toBe('valid');
    expect(await validityOf(...[...rows].reverse().slice(-1), ...rows.slice(1).reverse())).toBe('valid');
  });

  it('keep the order of several clients on different keys', async () => {
    const rows = [head, '1,write,x,5,1,2', '1,write,x,6,2,3', '2,write,y,7,1,2', '2,write,y,8,2,3'];
    expect(await validityOf(...rows, '3,read,x,5,4,5')).toBe('invalid');
    expect(await validityOf(...rows, '3,read,y,7,4,5')).toBe('invalid');
    expect(await validityOf(...rows, '3,read,y,8,4,5')).toBe('valid');
  });
});

/** The ops of a write of 1 and a read of 1, each 1 ms long and 1 ms apart. */
const clean = [
  'invoke 0 write k1 1 0',
  'ok 0 write k1 1 1000000',
  'invoke 1 read k1  2000000',
  'ok 1 read k1 1 3000000',
];
const header = 'process,f,key,value,type,start_ms,end_ms';
const rows = ['0,write,k1,1,ok,1,2', '1,read,k1,1,ok,3,4'];
const withSeparator = (separator: string): string[] =>
  [header, ...rows].map((line) => line.replaceAll(',', separator));

describe('a table is read in the forms in which people and tools save it', () => {
  it.each<[string, readonly string[]]>([
    ['blanks after commas', [header, ...rows].map((line) => line.replaceAll(',', ', '))],
    ['quotes around every cell', [header, ...rows].map((line) => `"${line.replaceAll(',', '","')}"`)],
    ['lines of blanks', [header, rows[0] as string, '   ', rows[1] as string, '', '']],
    ['a title', ['Run 5, of Monday', '', header, ...rows]],
    ['comments', ['# recorded by, say, a script', header, '#0,write,k1,9,ok,1,9', ...rows]],
    ['a header behind a #', [`# ${header}`, ...rows]],
    ['commas at the end of lines', [header, ...rows].map((line) => `${line},,`)],
    ['rows of commas', [header, ',,,,,,', ...rows, ',,,,,,']],
    ['CRLF', [`${[header, ...rows].join('\r\n')}\r\n`]],
    ['CR alone', [[header, ...rows].join('\r')]],
    ['the separator in the first line', ['sep=;', ...withSeparator(';')]],
    ['another separator in the first line', ['sep=^', ...withSeparator('^')]],
    ['tabs', withSeparator('\t')],
    ['bars', withSeparator('|')],
    [
      'a table of Markdown',
      withSeparator(' | ').flatMap((line, at) =>
        at === 1 ? ['|---|:-:|---|---|---|---|--:|', `| ${line} |`] : [`| ${line} |`],
      ),
    ],
    [
      'the output of psql',
      [
        ' process |   f   | key | value | type | start_ms | end_ms ',
        '---------+-------+-----+-------+------+----------+--------',
        ' 0       | write | k1  |     1 | ok   |        1 |      2',
        ' 1       | read  | k1  |     1 | ok   |        3 |      4',
        '(2 rows)',
      ],
    ],
    [
      'capital letters',
      ['Process,F,Key,Value,Type,Start_ms,End_ms', '0,WRITE,k1,1,OK,1,2', '1,Read,k1,1,Ok,3,4'],
    ],
    ['other names', ['Thread ID,Operation,Key,Value,Status,startMs,Finish (ms)', ...rows]],
    ['other names yet', ['client,op,key,value,outcome,invoke_time_ms,complete_time_ms', ...rows]],
    ['type for the function', ['worker,type,key,value,status,begin_ms,finish_ms', ...rows]],
    ['no units', ['process,f,key,value,type,start,end', ...rows]],
    [
      'decimal commas',
      ['process;f;key;value;start_ms;end_ms', '0;write;k1;1;1,5;2,5', '1;read;k1;1;3,50;4,5'],
    ],
    [
      'dates with zones',
      [
        'process,f,key,value,start,end',
        '0,write,k1,1,2024-02-01T10:00:00.001Z,2024-02-01T11:00:00.002+01:00',
        '1,read,k1,1,2024-02-01 10:00:00.003 UTC,2024-02-01 10:00:00.004000000 +0000 UTC m=+0.004',
      ],
    ],
    [
      'dates without zones',
      [
        'process,f,key,value,start_time,end_time',
        '0,write,k1,1,2024-02-01 10:00:00.001,2024-02-01 10:00:00.002',
        '1,read,k1,1,2024-02-01 10:00:00.003,2024-02-01 10:00:00.004',
      ],
    ],
    [
      'dates of other countries',
      [
        'process;f;key;value;start;end',
        '0;write;k1;1;01.02.2024 10:00:00,001;01.02.2024 10:00:00,002',
        '1;read;k1;1;2024/02/01 10:00:00,003;2024/02/01 10:00:00,004',
      ],
    ],
    [
      'nanoseconds since 1970',
      [
        'process,f,key,value,start,end',
        '0,write,k1,1,1766230000001000000,1766230000002000000',
        '1,read,k1,1,1766230000003000000,1766230000004000000',
      ],
    ],
    [
      'an event in each row',
      [
        'index,time,type,process,f,key,value',
        '0,5000000,invoke,0,write,k1,1',
        '1,6000000,ok,0,write,k1,1',
        '2,7000000,invoke,1,read,k1,',
        '3,8000000,ok,1,read,k1,1',
      ],
    ],
  ])('with %s', (_, lines) => {
    expect(opsOf(...lines)).toEqual(clean);
  });

  it('with rows of the nemesis, and errors in place of results', () => {
    const lines = [
      header,
      'nemesis,kill,,n1,info,0,5',
      ...rows,
      '1,read,k1,timed out,fail,4,5',
      'nemesis,start,,n1,info,2,5',
    ];
    const values = [...parseHistory(lines.join('\n'), 'h').history].map(({ process, value }) => [
      process,
      value,
    ]);
    expect(values).toContainEqual(['nemesis', 'n1']);
    expect(values).toContainEqual([0, 1]);
    expect(values).not.toContainEqual([1, 'timed out']);
  });

  it('with other columns, which are counted', () => {
    const lines = [`${header},node,took`, `${rows[0]},n1,5`, `${rows[1]},n2,5`];
    expect(opsOf(...lines)).toEqual(clean);
    expect([...parseHistory(lines.join('\n'), 'h').history].map(({ node }) => node)).toEqual([
      'n1',
      'n1',
      'n2',
      'n2',
    ]);
    expect(ignoredIn(...lines)).toEqual([{ kind: 'field', name: 'took', count: 2 }]);
  });
});

describe('the values of a table', () => {
  const valuesOf = (...values: string[]): unknown[] => {
    const lines = values.map((value, at) => `write,"${value.replaceAll('"', '""')}",${at},${at}`);
    const { history } = parseHistory(['f,value,start_ms,end_ms', ...lines].join('\n'), 'h');
    return [...history].filter(({ type }) => type === 'invoke').map(({ value }) => value);
  };

  it.each<[string, string[], unknown[]]>([
    ['numbers where all are', ['1', '2.0', '1e3', '0.10', '-5'], [1, 2, 1000, 0.1, -5]],
    ['texts where one is', ['01234567', '12', '1e3', 'true'], ['01234567', '12', '1e3', 'true']],
    ['texts in pairs too', ['a1', '12', '["a1",12]'], ['a1', '12', ['a1', '12']]],
    ['pairs as Python writes them', ['1', '(1, 2)'], [1, [1, 2]]],
    ['truths in any letters', ['TRUE', 'false'], [true, false]],
    ['texts in braces', ['{3F25-4F89}', '7'], ['{3F25-4F89}', '7']],
    [
      'exact where a double is not',
      ['1797787498.123456789', '1797787498.123456790', '9007199254740993', '9007199254740995.0', '2'],
      ['1797787498.123456789', '1797787498.12345679', '9007199254740993', '9007199254740995', 2],
    ],
    ['exact in pairs too', ['[9007199254740993, 2]'], [['9007199254740993', 2]]],
    ['texts where a pair has one as a string', ['1.10', '["1.10","2"]'], ['1.10', ['1.10', '2']]],
  ])('are %s', (_, cells, values) => {
    expect(valuesOf(...cells)).toEqual(values);
  });

  it('reveal a stale read whose digits a double would lose', async () => {
    const [old, now] = ['1797787498.123456789', '1797787498.123456790'];
    const written = [head, `0,write,x,${old},1,2`, `0,write,x,${now},3,4`];
    expect(await validityOf(...written, `1,read,x,${old},5,6`)).toBe('invalid');
    expect(await validityOf(...written, `1,read,x,${now}0,5,6`)).toBe('valid');
  });

  it('are absent without a note if the function has none', () => {
    const { history, notes } = parseHistory('f,value,start_ms,end_ms\nacquire,NULL,1,2', 'h');
    expect(history.op(0).value).toBeUndefined();
    expect(notes).toEqual([]);
  });

  it.each(['NULL', 'null', '\\N', 'None', 'nil', 'N/A', '-'])(
    'of a read are absent if they are %s',
    async (mark) => {
      const lines = [head, `0,read,x,${mark},1,2`, '0,write,x,1,3,4', '1,read,x,1,5,6'];
      expect(await validityOf(...lines)).toBe('valid');
      expect(notesOf(...lines)).toEqual([`a value such as ${mark} (line 2) is treated as absent`]);
      expect(await validityOf(...lines, `1,read,x,${mark},7,8`)).toBe('invalid');
      expect(() => parseHistory([...lines, `0,write,x,${mark},7,8`].join('\n'), 'h')).toThrow(
        /^h:2: value is .*, which line 5 also writes; leave the cell empty if the key was absent/,
      );
    },
  );
});

describe('a table is rejected with the line of the error', () => {
  it.each<[readonly string[], string]>([
    [
      ['f,value,start_ms', 'read,1,0'],
      'h:1: found the columns f, value, start_ms; expected f, start_ms and end_ms',
    ],
    [['process,value,type,start,end', '0,1,ok,1,2'], 'h:2: f is ok, which is an outcome; add an f column'],
    [[head, '1,read,x,5,1'], 'h:2: 5 cells; expected 6, as in the header'],
    [
      [head, '1,write,x,5,6,1,2'],
      'h:2: 7 cells; expected 6, as in the header; a cell that contains "," must be quoted',
    ],
    [[head, '', '1,read,x,5,1,soon'], 'h:3: end_ms is soon; expected a number such as 12.5, or a timestamp'],
    [[head, '1,read,x,5,2,1'], 'h:2: end_ms is before start_ms'],
    [[head, '1,read,x,"5,1,2'], 'h:2: unterminated quote'],
    [[head, '# one, "two', '1,read,x,"5"6,1,2'], 'h:3: text after a closing quote'],
    [[head, '1,write,x,"a\r\nb",1,2', '# note', '1,read,x,"a\nb",1'], 'h:5: 5 cells'],
    [[head, '#one,"two', '1,write,x,5,1,2', '#three"'], 'h:2: 2 cells'],
    [
      [head, '1,read,x,5,01/02/2024 10:00,01/02/2024 10:01'],
      'h:2: start_ms is 01/02/2024 10:00, where day and month are ambiguous',
    ],
    [
      [head, '1,read,x,5,2024-02-01 10:00Z,2024-02-01 10:01'],
      'h:2: end_ms is 2024-02-01 10:01, but other timestamps have a time zone',
    ],
    [
      [head, '1,read,x,5,"1,234","1,235"'],
      'h:2: start_ms is 1,234, but the comma could be a thousands separator',
    ],
    [
      ['f;value;start_ns;end_ns', 'read;5;1,76623E+18;1,76623E+18'],
      'h:2: start_ns is 1,76623E+18, which a spreadsheet has rounded',
    ],
    [
      ['f;value;start_ms;end_ms', 'write;1,5;1,5;2', 'write;1.234;3;4'],
      'h:3: value is 1.234 in a table with decimal commas',
    ],
    [
      ['f;value;start_ms;end_ms', 'write;1;1,5;2', 'write;2;1.234;4000'],
      'h:3: start_ms is 1.234, but other cells have a decimal comma',
    ],
    [[`${head},result`, '1,read,x,,1,2,5'], 'h:2: result is 5; add a type column'],
    [
      ['f,account,value,start,end', 'write,a,1,1,2', 'write,b,2,3,4', 'read,a,1,5,6', 'read,b,2,7,8'],
      'h:1: found no key column, but account may be it',
    ],
    [['f,key,payload,start,end', 'write,a,1,1,2'], 'h:1: found no value column, but payload may be it'],
    [
      ['f,value,status,start,end', 'write,1,retry,1,2'],
      'h:2: status is retry; expected ok, fail (it definitely had no effect) or info',
    ],
    [[head], 'h: contains no operations'],
  ])('%j', (lines, message) => {
    expect(() => parseHistory(lines.join('\n'), 'h')).toThrow(HistoryFileError);
    expect(() => parseHistory(lines.join('\n'), 'h')).toThrow(message);
  });
});
