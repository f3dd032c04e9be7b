export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, kill, start, write, sleep, takeSnapshot, after }) {
  const a = await leader();
  const [b, c] = nodes.filter((node) => node !== a);
  await kill(c);
  for (let value = 1; value <= 40; value++) await write([a, b], `key-${value}`, value);
  await sleep(300);
  await takeSnapshot(a);
  await takeSnapshot(b);
  await sleep(300);

  // The sender crashes a few messages into the transfer.
  const crash = (async () => {
    for (let count = 0; count < 4; count++) await after(c, 'message', () => {}, { to: a });
    await kill(a);
  })();
  await start(c);
  await crash;
  await leader([b, c]);
  await start(a);
}
