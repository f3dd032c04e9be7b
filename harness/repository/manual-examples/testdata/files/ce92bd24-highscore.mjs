// highscore.mjs
export default ({ mix, fromFunction, repeat, stream }) => ({
  object: 'highscore',
  generator: mix(
    stream,
    fromFunction((n) => ({ f: 'submit', key: 'chess', value: n })),
    repeat({ f: 'best', key: 'chess' }),
  ),
  async checker(history) {
    let best = -1; // the highest score that was acknowledged or read
    const bestBefore = new Map(); // by process: that score when its current call began
    let checked = 0;
    for (const { process, type, f, value } of history) {
      if (type === 'invoke') bestBefore.set(process, best);
      if (type !== 'ok') continue;
      const score = value ?? -1;
      const min = f === 'best' ? bestBefore.get(process) : -1;
      if (score < min) return { validity: 'invalid', summary: `the best score fell from ${min} to ${score}` };
      if (min >= 0) checked++;
      best = Math.max(best, score);
    }
    if (checked === 0) return { validity: 'unknown', summary: 'no read followed a score' };
    return { validity: 'valid', summary: `the best score never fell in ${checked} reads` };
  },
});
