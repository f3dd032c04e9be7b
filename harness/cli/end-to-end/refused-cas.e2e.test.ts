// A `cas` that returns `false` is an answer, and is checked.

import { beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { runIn } from './tool-in-process.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

/** The values are in the adapter, so the server only has to listen. A stale read returns the key's previous value. */
const adapter = (isStrict: boolean, refusesEvery: number, staleEvery = Infinity) => `
  const [values, previous] = [new Map(), new Map()];
  let [matches, reads] = [0, 0];
  function write(node, key, value) {
    previous.set(key, values.get(key));
    values.set(key, value);
  }
  const server = "require('net').createServer().listen(process.argv[1].split(':')[1])";
  export default {
    name: 'refusing',
    ${isStrict ? '' : 'strictCas: false,'}
    start: ({ listen }) => [process.execPath, '-e', server, listen.client],
    read: (node, key) => (++reads % ${staleEvery} === 0 && reads < 100 ? previous : values).get(key),
    write,
    cas(node, key, from, to) {
      if (values.get(key) !== from || ++matches % ${refusesEvery} === 0) return false;
      write(node, key, to);
      return true;
    },
  };`;

const flags = '--verbose --without rerun --nodes 1 --nemesis none --time-limit 3s --rate 80 --seed 1';

describe.skipIf(process.platform !== 'linux')('a refused cas', { timeout: 400_000 }, () => {
  let place: WarmWorkplace;
  beforeAll(async () => {
    place = await warmWorkplace();
    return () => place[Symbol.asyncDispose]();
  });

  it.each([
    ['is valid if the value differed', true, Infinity, /^VALID(?!.*spurious)/s, exitCodes.valid],
    ['may be spurious with strictCas: false', false, 5, /^VALID(?!.*spurious)/s, exitCodes.valid],
    ['is a violation if the value matched', true, 5, /^INVALID: spurious cas failure/, exitCodes.violation],
  ])('%s', async (_, isStrict, refusesEvery, verdict, code) => {
    await place.writeAdapter(adapter(isStrict, refusesEvery));
    const { stdout, exitCode } = await place.simulate(`register --system ./adapter.mjs ${flags}`);
    expect(stdout).toMatch(verdict);
    expect(exitCode).toBe(code);
    expect((await runIn(place.path, ['check', 'faultline-runs/latest'])).exitCode).toBe(code);
  });

  it.each([
    ['is still checked behind known stale reads', 5, 'spurious cas failure'],
    ['is not blamed for a stale read', Infinity, 'stale read'],
  ])('%s', async (_, refusesEvery, first) => {
    await place.writeAdapter(adapter(true, refusesEvery, 7));
    const known = '--continue-after ["stale-read","reads-backwards","reads-disagree"]';
    const test = await place.simulate(`register --system ./adapter.mjs ${flags} ${known}`);
    const check = await runIn(place.path, ['check', 'faultline-runs/latest']);
    for (const { stdout } of [test, check]) expect(stdout).toMatch(new RegExp(`^INVALID: ${first}`));
  });
});
