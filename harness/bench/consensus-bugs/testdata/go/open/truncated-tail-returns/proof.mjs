export const options = { nodes: 3 };

// A long tail is overwritten by a short one, which a snapshot then covers.
export async function scenario({ nodes, leader, write, read, cut, heal, kill, start, sleep, takeSnapshot }) {
  const a = await leader();
  await cut(a);
  await Promise.all([1, 2, 3, 4].map((i) => write(a, `tail${i}`, i)));
  const b = await leader(nodes.filter((node) => node !== a));
  const c = nodes.find((node) => node !== a && node !== b);
  await heal();
  await sleep(1000);
  await kill(c);
  await write([b], 'x', 1);
  await read([a], 'x');
  await takeSnapshot(a);
  await kill([a, b]);
  await start([a, c]);
  await sleep(1500);
  await read(c, 'x');
}
