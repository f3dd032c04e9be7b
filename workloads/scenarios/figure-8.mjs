// An entry of an earlier term is not committed just because a majority has it.
export const options = { nodes: 3 };

export async function scenario({ nodes, leader, cut, heal, kill, start, write, read, sleep }) {
  if (nodes.length !== 3) throw new Error('this scenario needs 3 nodes');

  async function strandEntry(node, key) {
    await cut(node);
    await write(node, key, 1);
  }

  // Two leaders in turn append an entry that reaches nobody, and crash.
  const first = await leader();
  await strandEntry(first, 'x');
  await kill(first);
  const second = await leader();
  await strandEntry(second, 'y');
  await kill(second);

  // The first is elected again, and copies x to a majority, but no entry of its new term.
  const witness = nodes.find((node) => node !== first && node !== second);
  await heal(first, witness);
  await start(first);
  const third = await leader();
  await heal();
  await sleep(1000);
  await strandEntry(third, 'z');

  // The second has an entry of a later term, so it is elected and replaces x with y.
  await start(second);
  await write(nodes, 'z', 2);
  await read(nodes, 'y');

  // A node that has applied x in place of y now shows it.
  await heal();
  await kill(second);
  await write(nodes, 'z', 3);
  await Promise.all([read(first, 'y'), read(witness, 'y')]);
  await start(second);
}
