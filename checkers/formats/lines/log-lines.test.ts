// Logs of Jepsen in the layouts of its versions, and of users.

import { describe, expect, it } from 'vitest';
import { parseHistory } from '../read-history-file.ts';

const messages = ['0\t:invoke\t:write\t3', '0\t:ok\t:write\t3', '1\t:invoke\t:read\tnil', '1\t:ok\t:read\t3'];
const clocks = ['09:15:04,101', '09:15:04,140', '09:15:09,300', '09:15:09,310'];

describe.each<readonly [layout: string, line: (clock: string, message: string) => string]>([
  ['Jepsen', (clock, op) => `2026-03-02 ${clock}{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ${op}`],
  ['older versions', (clock, op) => `2021-03-02 ${clock}{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ${op}`],
  ['the first versions', (clock, op) => `INFO [2019-04-17 ${clock}] jepsen worker 0 - jepsen.util ${op}`],
  ['logback', (clock, op) => `${clock.replace(',', '.')} [jepsen worker 0] INFO  j.print - ${op}`],
  ['no logger', (clock, op) => `2026-03-02T${clock}Z [jepsen worker 0] ${op}`],
  [
    'logging-json?',
    (clock, op) =>
      JSON.stringify({
        '@timestamp': `2026-03-02T${clock.replace(',', '.')}Z`,
        message: op,
        logger_name: 'jepsen.print',
      }),
  ],
])('a log in the layout of %s', (_, line) => {
  const lines = messages.map((message, at) => line(clocks[at]!, message));

  it('is read with its times', () => {
    const { history, notes } = parseHistory(`${lines.join('\r\n')}\r\n`, 'h');
    expect([...history].map(({ process, type, f, value }) => [process, type, f, value])).toEqual([
      [0, 'invoke', 'write', 3],
      [0, 'ok', 'write', 3],
      [1, 'invoke', 'read', undefined],
      [1, 'ok', 'read', 3],
    ]);
    const [first = 0, ...others] = [...history].map(({ time }) => time);
    expect(others.map((time) => (time - first) / 1e6)).toEqual([39, 5199, 5209]);
    expect(notes).toEqual([]);
  });

  it('may have exceptions and results between its operations', () => {
    const others = [
      line(clocks[0]!, 'Worker 0 crashed').replaceAll(/print|util/g, 'core'),
      'java.util.concurrent.TimeoutException: null',
      '\tat java.util.concurrent.FutureTask.get(FutureTask.java:204)',
      '{:outcomes',
      ' {0 :ok,',
      '  1 :fail}}',
      ' 2 :info}',
    ];
    const text = lines.map((each) => `${each}\n${others.join('\n')}\n`).join('');
    const { history, notes } = parseHistory(text, 'h');
    expect(history.length).toBe(4);
    expect(notes).toEqual([`skipped ${4 * others.length} lines that contain no operation`]);
  });

  it('may be cut off within its last line', () => {
    const text = lines.join('\n');
    expect(parseHistory(text.slice(0, -5), 'h').truncated?.line).toBe(4);
  });
});

it('a time without a date may be of the next day', () => {
  const lines = ['23:59:59.999', '00:00:00.001', '00:00:00.002', '00:00:00.003'].map(
    (clock, at) => `${clock} INFO jepsen.util - ${messages[at]}\n`,
  );
  const { history } = parseHistory(lines.join(''), 'h');
  const [first = 0, ...others] = [...history].map(({ time }) => time);
  expect(others.map((time) => time - first)).toEqual([2e6, 3e6, 4e6]);
});
