export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, cut, heal, write, read, sleep, until }) {
  for (let round = 1; round <= 8; round++) {
    const key = `x${round}`;
    await write(nodes, key, 1);
    const old = await leader();
    const others = nodes.filter((node) => node !== old);
    await cut(old);
    const next = await leader(others);
    await until(async () => (await write(next, key, 2)).ok, 3000);
    await read(old, key);
    await heal();
    await sleep(3000);
  }
}
