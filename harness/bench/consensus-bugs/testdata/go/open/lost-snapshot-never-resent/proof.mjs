export const options = { nodes: 3 };

// A follower crashes while a snapshot is on its way. Each round tries another moment.
export async function scenario({ nodes, leader, write, kill, start, sleep, startDelay, stopDelay }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  let value = 0;
  await kill(c);
  for (const delayMs of [60, 100, 140, 180, 220, 260]) {
    for (let i = 0; i < 30; i++) await write([a, b], 'x', ++value);
    await startDelay('all');
    await start(c);
    await sleep(delayMs);
    await kill(c);
    await stopDelay();
  }
  await start(c);
}
