export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, startPartition, cut, heal, pause, resume, write, read, sleep }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await write(a, 'x', 1);
  await sleep(300);

  // c confirms b's read, but the heartbeat and the answer for b are delayed.
  await startPartition({ [b]: [a] });
  const first = read(b, 'x');
  await sleep(30);

  // b's retry is delayed in turn, and so is its answer to that heartbeat.
  await pause(a);
  await cut(a);
  await sleep(480);
  await startPartition({ [a]: [b, c], [c]: [a] });
  await first;
  await write([b, c], 'x', 2);

  // Both reach the replaced leader behind a new read.
  await resume(a);
  const second = read(a, 'x');
  await sleep(20);
  await heal(a, b);
  await second;
  await heal();
}
