export const options = { nodes: 3 };

// A leader loses its majority during a transfer, and is later elected again.
export async function scenario({ nodes, leader, write, cut, heal, sleep, transferLeader }) {
  const a = await leader();
  const b = nodes.find((node) => node !== a);
  await cut(a);
  const stranded = write(a, 'x', 1);
  await sleep(450);
  await transferLeader(b);
  await stranded;
  await heal();
  await sleep(1000);
  await transferLeader(a);
  await write(a, 'x', 2);
}
