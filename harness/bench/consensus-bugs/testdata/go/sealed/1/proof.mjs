export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, kill, start, write, startWorkload, sleep }) {
  const first = await leader();
  const behind = nodes.find((node) => node !== first);
  const others = nodes.filter((node) => node !== behind);

  // One node misses two elections.
  await kill(behind);
  for (let round = 1; round <= 2; round++) {
    const head = await leader(others);
    await kill(head);
    await start(head);
    await write(others, 'y', round);
  }
  const second = await leader(others);
  const survivor = others.find((node) => node !== second);

  // It returns when there is no leader to tell it the term.
  await kill(second);
  await start(behind);
  await startWorkload();
  await sleep(100_000);
}
