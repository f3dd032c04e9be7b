import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { UnexpectedExit } from '../core/environment.ts';
import { sendCommand } from './commands.ts';
import { SharedMoment } from './crash-moments.ts';
import { SimulatedMachine } from './simulated-machine.ts';

vi.mock('./commands.ts', () => ({ sendCommand: vi.fn(), randomBelow: () => 1 }));

/** Kills a node whose process gets `signal` as soon as the kill is armed. */
async function killInterruptedBy(signal: NodeJS.Signals) {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-machine-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const exits: UnexpectedExit[] = [];
  const machine = new SimulatedMachine({
    name: 'n1',
    directory,
    moment: new SharedMoment(),
    mappings: [],
    namedVariables: [],
    hasDisk: false,
    onStart: () => {},
    place: () => ({ host: '127.0.0.1', port: 1 }),
    onUnexpectedExit: (exit) => exits.push(exit),
  });
  const commands: string[][] = [];
  vi.mocked(sendCommand).mockImplementation((...argv: unknown[]) => {
    commands.push(argv.map(String));
    if (String(argv[0]).startsWith('at ')) process.kill(machine.pid() as number, signal);
    return argv[0] === 'counters' ? '{}' : '';
  });
  await machine.start({ argv: ['sleep', '600'] });
  await machine.signal('SIGKILL');
  return { machine, exits, commands };
}

it('reports a crash that comes before the moment of a kill, and disarms the kill', async () => {
  const { exits, commands } = await killInterruptedBy('SIGUSR2');
  expect(exits).toMatchObject([{ node: 'n1', signal: 'SIGUSR2' }]);
  expect(commands).toContainEqual(['kill', 'n1']);
});

it('drops all unsynced data in its first power loss, and leaves later ones to the seed', async () => {
  const { machine, commands } = await killInterruptedBy('SIGKILL');
  vi.mocked(sendCommand).mockImplementation((...argv: unknown[]) => {
    commands.push(argv.map(String));
    return argv[0] === 'counters' ? '{}' : '';
  });
  for (let loss = 0; loss < 2; loss++) await machine.power.off();
  const names = commands.map(([name]) => name).filter((name) => name === 'lose-all' || name === 'losses');
  expect(names).toEqual(['lose-all', 'losses', 'losses']);
});

it('does not report the kill itself', async () => {
  expect((await killInterruptedBy('SIGKILL')).exits).toEqual([]);
});

it.each([
  [1, [900, 0]],
  [139, [900]],
])('reports crashed children, except one that exit code %i passes on', async (code, delays) => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-machine-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  vi.mocked(sendCommand).mockImplementation(
    (name) => ({ counters: '{}', 'child-crashes': '11 0\n11 900\n' })[name] ?? '',
  );
  const exits: UnexpectedExit[] = [];
  const machine = new SimulatedMachine({
    name: 'n1',
    directory,
    moment: new SharedMoment(),
    mappings: [],
    namedVariables: [],
    hasDisk: false,
    onStart: () => {},
    place: () => ({ host: '127.0.0.1', port: 1 }),
    onUnexpectedExit: (exit) => exits.push(exit),
  });
  await machine.start({ argv: ['sh', '-c', `exit ${code}`] });
  await vi.waitUntil(() => exits.at(-1)?.code === code, { timeout: 20_000 });
  expect(exits.slice(0, -1)).toMatchObject(
    delays.map((delayMs) => ({ signal: 'SIGSEGV', child: { delayMs } })),
  );
});
