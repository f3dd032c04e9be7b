// A leader that is cut off must not serve reads once the others have moved on.
export async function scenario({ nodes, leader, cut, heal, write, read }) {
  await write(nodes, 'x', 1);
  const old = await leader();
  const others = nodes.filter((node) => node !== old);
  await cut(old);
  await write(others, 'x', 2);
  await read(old, 'x'); // It may refuse or time out, but must not return 1.
  await heal();
}
