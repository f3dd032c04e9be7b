export const options = { nodes: 3 };

// A new leader that has not yet learned of the last commit must not serve a read.
export async function scenario({ nodes, leader, write, read, kill, start }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await write(a, 'x', 1);
  await kill(c);
  await write(a, 'x', 2);
  await kill([a, b]);
  await start(b);
  await Promise.all([read(b, 'x'), read(b, 'x'), start(c)]);
}
