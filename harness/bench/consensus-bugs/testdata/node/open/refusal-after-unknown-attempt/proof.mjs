export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, startPartition, heal, write, read, sleep }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await write(a, 'x', 1);
  await sleep(300);
  // The leader gets the call that c forwards, but c gets no reply.
  await startPartition({ [c]: [a, b] });
  await write(c, 'x', 2);
  await read(a, 'x');
  await heal();
}
