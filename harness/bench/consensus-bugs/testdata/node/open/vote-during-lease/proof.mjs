export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, cut, heal, write, read, status, sleep }) {
  for (let round = 1; round <= 8; round++) {
    await write(nodes, 'x', 10 * round);
    await sleep(300);
    const old = await leader();
    const rival = nodes.find((node) => node !== old);
    await cut(old, rival);
    for (let poll = 0; poll < 130; poll++) {
      await sleep(10);
      if ((await status(rival))?.role !== 'leader') continue;
      await write(rival, 'x', 10 * round + 1);
      await read(old, 'x');
      break;
    }
    await heal();
    await sleep(1500);
  }
}
