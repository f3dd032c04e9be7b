export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, kill, start, write, sleep, takeSnapshot }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await kill(c);
  for (let value = 1; value <= 5; value++) await write([a, b], 'x', value);
  await takeSnapshot([a, b]);
  await start(c);
  await sleep(2000);
}
