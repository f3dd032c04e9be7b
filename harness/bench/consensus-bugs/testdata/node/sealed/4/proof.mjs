export const options = { nodes: 3, rate: 30, concurrency: 60 };

export async function scenario({ nodes, leader, cut, heal, kill, start, write, sleep, after }) {
  const a = await leader();
  const others = nodes.filter((node) => node !== a);

  // The old leader's uncommitted entries reach into another segment.
  await cut(a);
  await Promise.all(Array.from({ length: 18 }, (_, value) => write(a, `key-${value}`, value)));
  const b = await leader(others);
  await write(others, 'x', 1);
  await sleep(5000);

  // It learns the new term from the follower, so its next sync belongs to the truncation.
  await heal(a, others.find((node) => node !== b));
  await sleep(4000);
  const crash = after(a, 'sync', () => kill(a));
  await heal();
  await crash;
  await start(a);
  await sleep(3000);
}
