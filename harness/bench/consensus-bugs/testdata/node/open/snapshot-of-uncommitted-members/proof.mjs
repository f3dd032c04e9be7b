import { admin } from './store.mjs';

export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, cut, heal, kill, start, write, status, sleep, assert }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  for (const node of nodes) await status(node);
  await cut(a);
  const removal = admin(a, '/remove', { id: c }).catch(() => {});
  await sleep(200);
  await admin(a, '/snapshot');
  await removal;
  await kill(a);
  await write([b, c], 'x', 1);
  await start(a);
  await heal();
  await sleep(5000);
  const voters = await Promise.all([a, c].map(async (node) => `${(await admin(node, '/status')).voters}`));
  assert(voters[0] === voters[1], `the nodes disagree on the voters: ${voters.join(' and ')}`);
}
