import { expect, it } from 'vitest';
import { columnLines, unbroken } from './column-layout.ts';

it('each node has a column, and text about several nodes spans all columns', () => {
  const rows = [
    { time: '0.100 s', cells: new Map([['n2', 'LEADS']]) },
    { time: '12.000 s', cells: 'the network is whole again' },
    {
      time: '12.100 s',
      cells: new Map([
        ['n1', 'x is 1'],
        ['n2', 'x is 2'],
      ]),
    },
  ];
  expect(columnLines(['n1', 'n2'], rows)).toEqual([
    '         | n1     | n2',
    ' 0.100 s |        | LEADS',
    '12.000 s -- the network is whole again',
    '12.100 s | x is 1 | x is 2',
  ]);
});

it('no line is wider than a terminal, whatever the number of nodes and the length of the text', () => {
  const names = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const long = 'client 4 asks something that takes many words, more than one line has room for'.repeat(2);
  const kept = `(operation${unbroken}12)`;
  const rows = [
    ...names.map((name) => ({ time: '0.100 s', cells: new Map([[name, `${long} ${kept}`]]) })),
    { time: '0.200 s', cells: `${long} ${long}` },
  ];
  const lines = columnLines(names, rows);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(120);
  expect(lines.filter((line) => line.includes('(operation 12)'))).toHaveLength(names.length);
});

it('a node without any text takes no room from the others', () => {
  const rows = [{ time: '1 s', cells: new Map([['n3', 'a'.repeat(90)]]) }];
  expect(columnLines(['n1', 'n2', 'n3'], rows)).toHaveLength(2);
});
