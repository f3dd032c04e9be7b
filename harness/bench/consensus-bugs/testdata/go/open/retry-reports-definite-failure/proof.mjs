export const options = { nodes: 3 };

// A leader's entry reaches the followers, but the leader never hears from them again.
export async function scenario({ nodes, leader, write, read, startPartition, heal }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await write(a, 'x', 1);
  await startPartition({ [a]: [b, c] });
  await write(a, 'x', 2);
  await read([b, c], 'x');
  await heal();
}
