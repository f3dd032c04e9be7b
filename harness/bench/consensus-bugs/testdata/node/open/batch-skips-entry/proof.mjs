export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, kill, start, write, sleep }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await kill(c);
  for (let value = 1; value <= 100; value++) {
    await write([a, b], value % 3 === 0 ? 'x' : 'y'.repeat(100), value);
  }
  await start(c);
  await sleep(2000);
}
