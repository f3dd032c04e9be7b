export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, kill, start, write, read, takeSnapshot, sleep }) {
  const a = await leader();
  const c = nodes.find((node) => node !== a);

  // c's log begins at the snapshot from which it has started.
  await takeSnapshot(c);
  await kill(c);
  await start(c);

  // Its next snapshot would keep entries from before that point.
  await write(a, 'x', 1);
  await read([c], 'x');
  await takeSnapshot(c);
  await sleep(1000);
}
