export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, cut, heal, kill, start, write, read, sleep }) {
  const a = await leader();
  const others = nodes.filter((node) => node !== a);
  for (let value = 1; value <= 30; value++) await write(nodes, 'x', value);

  // The old leader has an entry that reaches nobody, and misses two elections.
  await cut(a);
  await write(a, 'y', 1);
  await kill(a);
  await write(others, 'x', 31);
  await kill(others);
  await start(others);
  await write(others, 'x', 32);

  // Its repair begins far back, with batches that it has already.
  await heal();
  await start(a);
  await sleep(3000);
  await read(nodes, 'y');
}
