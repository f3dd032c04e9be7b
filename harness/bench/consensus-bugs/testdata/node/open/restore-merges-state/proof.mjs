export const options = { nodes: 3, rate: 30 };

export async function scenario({
  nodes, leader, cut, heal, write, read, delete: remove, sleep, transferLeader,
}) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await write(a, 'x', 1);
  await sleep(300);
  await cut(c);
  await sleep(1500);
  await remove([a, b], 'x');
  for (let value = 1; value <= 90; value++) await write([a, b], 'filler', value);
  await heal();
  await sleep(2000);
  await transferLeader(c);
  await read([c], 'x');
}
