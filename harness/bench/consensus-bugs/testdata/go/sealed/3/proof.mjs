export const options = { nodes: 3, rate: 500, concurrency: 30 };

export async function scenario({ nodes, kill, start, write, startWorkload, sleep }) {
  // Sooner or later, a node restarts just after a snapshot that ends within a closed segment.
  await startWorkload();
  for (let round = 1; round <= 12; round++) {
    await write(nodes, 'x', round);
    await sleep(200);
    await kill(nodes);
    await start(nodes);
  }
}
