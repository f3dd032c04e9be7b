// A node that votes and restarts must not vote again in the same term.
export const options = { nodes: 3, timeLimitMs: 300_000 };

export async function scenario({
  nodes, leader, write, read, sleep, cut, heal, kill, start, pause, resume, startDelay, stopDelay,
}) {
  if (nodes.length !== 3) throw new Error('this scenario needs 3 nodes');

  // Election timers are random, so not every round has both candidates in one term.
  for (let round = 1; round <= 8; round++) {
    await write(nodes, 'x', round);
    await sleep(500); // All logs are now equal, so either follower can win.
    const old = await leader();
    const [early, late] = nodes.filter((node) => node !== old);

    // One candidate asks for a pre-vote, and is paused before it gets the answer.
    await kill([old, early]);
    await start(early);
    await pause(early);
    await sleep(1000);
    await pause(late);

    // The other wins. The delay leaves time to crash its voter before the first entry arrives.
    await start(old);
    await startDelay('all');
    await resume(early);
    await sleep(130);
    await cut(late);
    const winner = await leader([old, early]);
    const voter = winner === old ? early : old;
    await kill(voter);
    await cut(winner);
    await stopDelay();
    const stranded = write(winner, 'y', round);

    // A second leader of that term writes an entry that the winner mistakes for its own.
    await heal(late, voter);
    await start(voter);
    await resume(late);
    await write([late, voter], `z${round}`, 1);
    await heal();
    await stranded;
    await read(winner, `z${round}`);
  }
}
