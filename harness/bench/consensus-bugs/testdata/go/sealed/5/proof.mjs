export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, hold, shrink, write, sleep }) {
  const a = await leader();
  const c = nodes.find((node) => node !== a);

  // c's acknowledgment reaches the leader after c has been removed.
  const holding = hold(c, a, 'append-reply');
  await write(a, 'x', 1);
  const late = await holding;
  await shrink(c);
  await late.release();
  await sleep(1000);
}
