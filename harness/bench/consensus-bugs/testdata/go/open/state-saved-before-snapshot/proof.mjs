export const options = { nodes: 3 };

// A follower with a slow disk crashes while it stores a snapshot. Each round tries another moment.
export async function scenario({ nodes, leader, write, kill, start, sleep, cut, heal, slowDownDisk, speedUpDisk }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  let value = 0;
  for (const delayMs of [200, 350, 500, 800, 1200]) {
    await kill(c);
    for (let i = 0; i < 30; i++) await write([a, b], 'x', ++value);
    await cut(c);
    await start(c);
    await slowDownDisk(c);
    await heal();
    await sleep(delayMs);
    await kill(c);
    await speedUpDisk();
    await start(c);
    await sleep(3000);
  }
}
