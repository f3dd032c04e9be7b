// A leader's read lease must expire even if its wall clock is set back.
export async function scenario({ nodes, leader, cut, heal, bumpClock, resetClock, write, read }) {
  await write(nodes, 'x', 1);
  const old = await leader();
  const others = nodes.filter((node) => node !== old);
  await cut(old); // First, or a heartbeat would renew the lease by the new time.
  await bumpClock(old, { byMs: -30_000 });
  await bumpClock(others, { byMs: 30_000 }); // They stop honoring the lease early.
  await write(others, 'x', 2);
  await read(old, 'x');
  await resetClock();
  await heal();
}
