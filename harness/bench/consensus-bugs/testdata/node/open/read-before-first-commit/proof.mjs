export const options = { nodes: 3, rate: 30 };

export async function scenario({
  nodes, leader, kill, start, write, read, sleep, startDelay, stopDelay,
}) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  // The only voter lags behind, so the first commit takes longer than a round of heartbeats.
  await kill(c);
  for (let value = 1; value <= 3; value++) await write([a, b], 'x', value);
  await kill([a, b]);
  await start(c);
  await startDelay('all');
  await start(a);
  while (!(await read(a, 'x')).ok) await sleep(20);
  await stopDelay();
}
