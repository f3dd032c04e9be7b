export const options = { nodes: 5 };

// A follower learns of a replaced member only through a snapshot, and then becomes the leader.
export async function scenario({ nodes, leader, write, read, kill, start, shrink, grow, transferLeader }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await kill(c);
  await shrink(b);
  await grow();
  for (let i = 1; i <= 50; i++) await write(a, 'x', i);
  await start(c);
  await read([c], 'x');
  await transferLeader(c);
  await write([c], 'x', 100);
  await read(b, 'x');
}
