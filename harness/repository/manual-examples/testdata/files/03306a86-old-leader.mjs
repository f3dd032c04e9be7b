// old-leader.mjs
export async function scenario({ nodes, leader, cut, heal, write, read }) {
  const old = await leader();
  await write(old, 'k', 1);
  await cut(old);
  await write(nodes.filter((node) => node !== old), 'k', 2); // until one of them acknowledges
  await read(old, 'k');
  await heal();
}
