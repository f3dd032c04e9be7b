export const options = { nodes: 3 };

// The leader compacts its log while a follower's window is full of lost appends.
export async function scenario({ nodes, leader, write, read, kill, start }) {
  const a = await leader();
  const b = nodes.find((node) => node !== a);
  await kill(b);
  for (let i = 1; i <= 50; i++) await write(a, 'x', i);
  await start(b);
  await read(b, 'x');
}
