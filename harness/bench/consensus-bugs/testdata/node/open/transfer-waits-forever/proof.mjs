import { admin } from './store.mjs';

export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, kill, write, status, sleep, assert }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await status(a);
  await kill(c);
  await write([a, b], 'x', 1);
  await admin(a, '/transfer', { name: c });
  let served = false;
  for (let value = 2; value <= 41 && !served; value++) {
    await sleep(500);
    served = (await write(value % 2 === 0 ? a : b, 'x', value)).ok;
  }
  assert(served, 'a connected majority accepted no write for 20 s');
}
