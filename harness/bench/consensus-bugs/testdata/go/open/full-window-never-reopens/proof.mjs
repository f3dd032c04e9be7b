export const options = { nodes: 3 };

// A whole window of appends is lost while a follower is down.
export async function scenario({ nodes, leader, write, read, kill, start }) {
  const a = await leader();
  const b = nodes.find((node) => node !== a);
  await kill(b);
  for (let i = 1; i <= 10; i++) await write(a, 'x', i);
  await start(b);
  await read(b, 'x');
}
