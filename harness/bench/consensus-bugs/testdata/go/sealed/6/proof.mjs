export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, cut, heal, kill, start, write, read, sleep }) {
  const old = await leader();
  const others = nodes.filter((node) => node !== old);

  // The old leader keeps an entry that nobody else has.
  await cut(old);
  const stranded = write(old, 'x', 1);
  await sleep(200);
  await kill(old);
  await stranded;

  // The new leader's first batch for it is lost, so the next one is empty.
  await write(others, 'x', 2);
  await heal();
  await sleep(2000);
  await start(old);
  await sleep(1000);
  await read(old, 'x');
}
