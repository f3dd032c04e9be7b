export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, kill, start, write, read, sleep, takeSnapshot }) {
  for (let round = 1; round <= 5; round++) {
    const a = await leader();
    const [b, c] = nodes.filter((node) => node !== a);
    await kill(c);
    await write([a, b], 'x', round);
    await sleep(300);
    await takeSnapshot(b);
    await sleep(300);
    await kill([a, b]);
    await start([b, c]);
    await read([b, c], 'x');
    await start(a);
    await sleep(1500);
  }
}
