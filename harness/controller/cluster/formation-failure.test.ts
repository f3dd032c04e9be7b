import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { TestPlan } from '../state/test-plan.ts';
import { formationFailure } from './formation-failure.ts';

async function messageFor(environment: string, logs: readonly string[], system = {}) {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-formation-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  const nodes = logs.map((_, i) => ({ name: `n${i + 1}`, logFiles: [join(directory, `n${i + 1}.txt`)] }));
  await Promise.all(nodes.map(({ logFiles: [file = ''] }, i) => writeFile(file, logs[i] ?? '')));
  const plan = { system, environment: { name: environment } } as TestPlan;
  const { message } = formationFailure(plan, nodes, {
    node: 'n1',
    reason: 'n1 did not serve',
    cause: undefined,
  });
  return message.replace(`${directory}/`, '');
}

it('quotes the most repeated line of any node, and points to its log', async () => {
  const message = await messageFor('docker', [
    'retrying\n'.repeat(3),
    `started\n${'wrong peer ID\n'.repeat(9)}`,
  ]);
  expect(message).toBe('n1 did not serve; n2 logged 9 times: wrong peer ID; see n2.txt');
});

it("recommends other environments only for a local cluster of a user's store", async () => {
  expect(await messageFor('local', ['', ''])).toMatch(/needs --env docker or --env sim; see n1\.txt$/);
  expect(await messageFor('local', [''])).toBe('n1 did not serve; see n1.txt');
  expect(await messageFor('local', ['', ''], { isBuiltIn: true })).toBe('n1 did not serve; see n1.txt');
});
