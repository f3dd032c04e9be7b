import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { hostIdentity, identityOf, stateOf } from '../../harness/core/process/os-process.ts';
import { awaitReaper } from './owner.ts';

/** A process that runs until its input ends. */
function start() {
  const child = spawn('cat', { stdio: ['pipe', 'ignore', 'ignore'] });
  onTestFinished(() => void child.kill());
  const identity = identityOf(child.pid ?? 0);
  if (identity === undefined) throw new Error('cat did not start');
  return { child, identity };
}

async function deadOwner() {
  const { child, identity } = start();
  child.stdin.end();
  await once(child, 'exit');
  return identity;
}

it("waits for a dead owner's reaper", async () => {
  const reaper = start();
  const label = JSON.stringify({ host: hostIdentity(), ...(await deadOwner()), reaper: reaper.identity });
  setImmediate(() => reaper.child.stdin.end());
  await awaitReaper(label);
  expect(stateOf(reaper.identity)).toBe('dead');
});

it('does not wait if the owner is alive or on another machine', async () => {
  const { identity: reaper } = start();
  await awaitReaper(JSON.stringify({ host: hostIdentity(), ...start().identity, reaper }));
  await awaitReaper(JSON.stringify({ host: 'another', ...(await deadOwner()), reaper }));
  expect(stateOf(reaper)).toBe('running');
});
