// The formats of other checkers of isolation levels, with the verdicts that their tools give.

import { describe, expect, it } from 'vitest';
import type { Level } from '../../transactions/levels.ts';
import { tableOfHistory } from '../../transactions/table-of-history.ts';
import { checkTransactions } from '../../transactions/transactional.ts';
import { parseHistory } from '../read-history-file.ts';

function strongest(text: string): readonly Level[] {
  const loaded = parseHistory(text, 'h');
  expect(loaded.format).toBe('sessions');
  return checkTransactions(tableOfHistory(loaded.history)).verdicts.strongest;
}

function complaint(text: string): string {
  try {
    parseHistory(text, 'h');
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error('it was not refused');
}

/** In both sessions, a transaction reads the key that the other one writes. */
const writeSkew: Readonly<Record<string, string>> = {
  'PolySI, without initial writes': 'r(1,0,1,1)\nw(2,5,1,1)\nr(2,0,2,2)\nw(1,5,2,2)\n',
  'Plume, with a first transaction that writes 0':
    'w(1,0,0,0)\nw(2,0,0,0)\nr(1,0,1,1)\nw(2,5,1,1)\nr(2,0,2,2)\nw(1,5,2,2)',
  'lines with spaces and Windows line ends':
    'r(1, 0, 1, 1)\r\nw(2, 5, 1, 1)\r\nr(2, 0, 2, 1)\r\nw(1, 5, 2, 1)\r\n',
  'dbcop, events as objects': JSON.stringify([
    [
      {
        events: [{ Read: { variable: 1, version: null } }, { Write: { variable: 2, version: 5 } }],
        committed: true,
      },
    ],
    [
      {
        events: [{ Read: { variable: 2, version: 0 } }, { Write: { variable: 1, version: 6 } }],
        committed: true,
      },
    ],
  ]),
  'dbcop, with parameters and short events': JSON.stringify(
    {
      params: { id: 0, n_node: 2 },
      info: 'generated',
      start: '2025-01-01T00:00:00Z',
      end: '2025-01-01T00:00:01Z',
      data: [
        [
          {
            events: [
              ['r', 1, null],
              ['w', 2, 5],
            ],
            committed: true,
          },
        ],
        [
          {
            events: [
              ['r', 2, null],
              ['w', 1, 6],
            ],
            committed: true,
          },
        ],
      ],
    },
    undefined,
    2,
  ),
  'dbcop, older versions': JSON.stringify({
    data: [
      [{ events: [event(false, 1, 0), event(true, 2, 5)], success: true }],
      [{ events: [event(false, 2, 0), event(true, 1, 6)], success: true }],
    ],
  }),
  "dbcop's text": '// two clients\n[x==? y:=5]\n---\n[y==0 x:=6]\n',
  'tests of AWDIT': 'w 1 0\nw 2 0\n=====\nr 1 0\nw 2 5\n=====\nr 2 0\nw 1 6\n',
};

function event(write: boolean, variable: number, value: number, success = true): object {
  return { write, variable, value, success };
}

it.each(Object.entries(writeSkew))('%s: write skew', (_, text) => {
  expect(strongest(text)).toEqual(['strong-session-snapshot-isolation']);
});

it('order matters within a session, but not between sessions', () => {
  expect(strongest('w(1,5,0,0)\nr(1,0,1,1)\n')).toEqual(['strong-session-serializable']);
  expect(strongest('w(1,5,0,0)\nr(1,0,0,1)\n')).toEqual(['serializable']);
});

describe('what an aborted transaction wrote', () => {
  it.each([
    ['a transaction of -1', 'w(1,5,0,-1)\nr(1,5,1,1)'],
    [
      'committed: false',
      '[[{"events":[["w",1,5]],"committed":false}],[{"events":[["r",1,5]],"committed":true}]]',
    ],
    [
      'an event that failed',
      JSON.stringify([
        [{ events: [event(true, 1, 5, false), event(true, 2, 5)], success: true }],
        [{ events: [event(false, 1, 5)], success: true }],
      ]),
    ],
    ['an exclamation mark', '[x:=5]!\n---\n[x==5]'],
  ])('must not be read: %s', (_, text) => {
    const { anomalies } = checkTransactions(tableOfHistory(parseHistory(text, 'h').history));
    expect(anomalies.names).toEqual(['G1a']);
  });
});

it.each([
  [
    'another line',
    'w(1,5,0,0)\nx(1,5,0,0)',
    'h:2: found x(1,5,0,0); expected r(key,value,session,transaction)',
  ],
  ['a line that is cut off', 'w(1,5,0,0)\nw(1,6,0', 'h:2: found w(1,6,0; expected r(key'],
  [
    'a second source of 0',
    'w(1,5,0,0)\nw(1,0,0,1)\nr(1,0,1,2)',
    'h:2: writes 0 to key 1, whose initial value is also 0',
  ],
  [
    'an unknown event',
    '[[{"events":[{"Add":1}],"committed":true}]]',
    'found the event {"Add":1}; expected {"Read"',
  ],
  ['no outcome', '[[{"events":[]}]]', 'found a transaction without committed; expected true or false'],
  ['a number that loses digits', '[[{"events":[["w",1,12345678901234567890]],"committed":true}]]', 'h:1:'],
])('%s is refused', (_, text, due) => {
  expect(complaint(text)).toContain(due);
});
