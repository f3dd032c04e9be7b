export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, shrink, grow, kill, start, write, sleep }) {
  for (const node of nodes.slice(1)) {
    await shrink(node);
    await grow();
    await write(nodes, node, 1);
    await sleep(500);
  }
  await kill(nodes);
  await start();
}
