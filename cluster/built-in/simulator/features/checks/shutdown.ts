// Graceful shutdown. The host oracle checks what each exit leaves behind.

import { type Answer, ensureCode } from '../api-client.ts';
import type { CheckedCluster } from '../checked-cluster.ts';
import { ensure, type FeatureCheck } from '../feature-check.ts';

const increment = ['POST /registers/count/add', 1] as const;
/** Less than an election timeout, which is how long a shutdown waits for what does not finish. */
const promptMs = 200;

async function rollingRestart(cluster: CheckedCluster): Promise<void> {
  const { api, world, random } = cluster;
  const answers: Promise<Answer>[] = [];
  for (let round = 0; round < 8; round++) {
    const { leader, follower } = cluster.roles();
    const node = round % 2 === 0 ? leader : follower;
    for (let ms = 0; ms < 60; ms += 3)
      world.time.after(ms * 1_000, () => answers.push(api.send(cluster.anyNode(), increment)));
    await cluster.pass(10 + random.integer(20));
    await cluster.terminate(node, promptMs);
    ensure(cluster.leader !== undefined, `${node} exited without a successor`);
    await cluster.pass(60);
    cluster.start(node);
    await cluster.settle();
    // The followers connect to each other too.
    await cluster.pass(1_700);
  }
  const outcomes = await cluster.wait(Promise.all(answers));
  const min = outcomes.filter(({ code }) => code === 'ok').length;
  const max = outcomes.filter(({ isDefinite }) => !isDefinite).length;
  const count = Number((await api.succeeds('n1', ['GET /registers/count']))['value']);
  ensure(count >= min && count <= max, `the counter is ${count} after ${min} to ${max} increments`);
}

async function drainsRequests(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { leader, follower, other } = cluster.roles();
  const stopDuringRequest = async (node: string, expected: string, timeoutMs: number): Promise<void> => {
    const pending = api.send(node, increment);
    const late = new Promise<Answer>((resolve) =>
      world.time.after(20_000, () => resolve(api.send(node, increment))),
    );
    await cluster.pass(15);
    await cluster.terminate(node, timeoutMs);
    ensureCode(await cluster.wait(pending), expected);
    ensureCode(await cluster.wait(late), 'shutting-down');
  };
  world.network.setRule({ from: leader, to: follower }, { kind: 'delay', delayMs: 60 });
  await stopDuringRequest(follower, 'ok', promptMs);
  cluster.cutOff(other);
  await stopDuringRequest(other, 'stopped', 2 * promptMs);
}

async function stopsWithoutSuccessor(cluster: CheckedCluster): Promise<void> {
  const { leader, follower } = cluster.roles();
  cluster.kill(follower);
  await cluster.terminate(leader, 2 * promptMs);
}

async function finishesWrites(cluster: CheckedCluster): Promise<void> {
  const { api, random } = cluster;
  const { leader, follower } = cluster.roles();
  for (let round = 0; round < 15; round++) {
    void api.send(leader, ['PUT /registers/k', 'x'.repeat(random.integer(400))]);
    await cluster.pass(random.integer(40));
    await cluster.terminate(follower, 1_000);
    cluster.start(follower);
    await api.eventuallySucceeds(follower, ['GET /registers/k']);
  }
}

const busyDisk = ['--snapshot-every=3', '--keep-entries=10', '--segment-bytes=512'];

export const shutdownChecks: readonly FeatureCheck[] = [
  { claim: 'a busy node hands over and exits promptly on SIGTERM', flags: busyDisk, run: rollingRestart },
  { claim: 'a stopping node answers its pending requests, and refuses new ones', run: drainsRequests },
  {
    claim: 'a stopping node finishes its writes',
    flags: [...busyDisk, '--snapshot-every=1'],
    hasSlowDisks: true,
    run: finishesWrites,
  },
  { claim: 'a leader without a successor still exits', nodes: 2, run: stopsWithoutSuccessor },
];
