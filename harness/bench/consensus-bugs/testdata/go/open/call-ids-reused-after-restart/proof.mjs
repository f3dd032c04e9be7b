export const options = { nodes: 3 };

// A write through a restarted node must not be taken for a retry of an earlier one.
export async function scenario({ nodes, leader, write, read, kill, start }) {
  const a = await leader();
  const b = nodes.find((node) => node !== a);
  for (let i = 1; i <= 20; i++) await write(b, 'x', i);
  await kill(b);
  await start(b);
  await write([b], 'x', 100);
  await read(a, 'x');
}
