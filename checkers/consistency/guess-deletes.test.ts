import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { scripted } from '../linearizability/testing/history-script.fixture.ts';
import { keepsLevel } from './keeps-level.ts';

const call = (node: number, f: string, value = ''): string =>
  `${node} @n${node} invoke ${f} ${f === 'write' ? value : ''}\n${node} @n${node} ok ${f} ${value}`;

it.each([
  ['replays the changes late', ['absent', '1', 'absent'], 'valid'],
  ['has missed the delete', ['1', '1'], 'valid'],
  ['brings the key back', ['1', 'absent', '1'], 'unknown'],
])('sequential consistency of a replica that %s', async (_, reads, validity) => {
  const changes = [call(1, 'write', '1'), call(1, 'delete'), call(1, 'read', 'absent')];
  const history = scripted([...changes, ...reads.map((value) => call(2, 'read', value))].join('\n'));
  expect(await keepsLevel('register', 'sequential').check(history, budget({}))).toMatchObject({ validity });
});
