import { admin } from './store.mjs';

export const options = { nodes: 3, rate: 30 };

export async function scenario({ nodes, leader, kill, start, pause, resume, status, sleep, hold, after }) {
  for (let round = 1; round <= 5; round++) {
    const a = await leader();
    const [b, c] = nodes.filter((node) => node !== a);
    await status(a);

    // The only vote of the first election is late.
    await kill(c);
    const holding = hold(a, b, 'vote-reply', { timeoutMs: 2000 });
    await admin(a, '/transfer', { name: b }).catch(() => {});
    const late = await holding;
    await pause(a);

    // The third node answers the next pre-vote, and nothing after it.
    const answered = after(c, 'message', () => pause(c), { to: b, timeoutMs: 2000 });
    await start(c);
    await answered;
    await sleep(30);
    await late.release();
    await sleep(200);
    await resume([a, c]);
    await sleep(2500);
  }
}
