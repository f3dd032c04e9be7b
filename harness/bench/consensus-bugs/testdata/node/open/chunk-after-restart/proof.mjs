export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, kill, start, write, sleep, startDelay, stopDelay }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await kill(c);
  for (let value = 1; value <= 90; value++) await write([a, b], `${'x'.repeat(80)}${value}`, value);
  await startDelay('all');
  await start(c);
  await sleep(1000);
  await kill(c);
  await start(c);
  await sleep(2000);
  await stopDelay();
}
