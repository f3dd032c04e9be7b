export const options = { nodes: 3, rate: 30 };

export async function scenario({
  nodes, leader, startPartition, heal, kill, start, write, read, sleep, takeSnapshot, settleSnapshots,
}) {
  for (let round = 1; round <= 3; round++) {
    const key = `x${round}`;
    await write(nodes, key, 1);
    await sleep(300);
    const a = await leader();
    const [b, c] = nodes.filter((node) => node !== a);
    // The leader gets the call that c forwards, but c gets no reply, and keeps retrying.
    await startPartition({ [c]: [a, b] });
    const retried = write(c, key, 2);
    await sleep(100);
    await read(a, key);
    await write(a, key, 3);
    await sleep(1100); // The first attempt times out, and its reply is discarded.
    await takeSnapshot([a, b]);
    await kill([a, b]);
    await start([a, b]);
    await heal();
    await retried;
    await read(nodes, key);
    await settleSnapshots();
  }
}
