import { expect, test } from 'vitest';
import { simEnvironment } from '../simulator/simulated-environment.ts';
import { registerSystem } from '../system/register-system.ts';

test('a node that has served before is refused at its start if it has no data, even without peers', async () => {
  const exits: string[] = [];
  const { signal } = new AbortController();
  await using environment = await simEnvironment({ seed: 1 }).up({
    nodes: ['n1'],
    ports: ['client', 'peer'],
    directory: '',
    signal,
    onUnexpectedExit: ({ lastWords }) => exits.push(lastWords),
  });
  const { nodes, time } = environment;
  const system = registerSystem();
  await time?.drive(async () => {
    for (const node of nodes) {
      await system.start(node, nodes);
      await system.awaitReady(node, signal);
      await node.signal('SIGKILL');
      await node.wipe();
      await system.start(node, nodes);
    }
    await time.sleep(1_000);
  });
  expect(exits).toEqual([
    expect.stringMatching(/has no data for node n1; if it is lost, remove the node and add it again$/),
  ]);
});
