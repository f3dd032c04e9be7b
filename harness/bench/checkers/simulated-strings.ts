// Generates histories of gets, puts and appends from a seed, as MIT's key-value labs record them. They are linearizable by construction.

import { EFFECT, INVOKE, momentsOf } from '../../../checkers/budget/busy-clients.fixture.ts';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import { randomNumbers } from '../../../checkers/random-numbers.ts';

interface StringsShape {
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
}

const PUT_SHARE = 0.05;
const APPEND_SHARE = 0.45;

export function simulatedStrings(seed: number, shape: StringsShape): History {
  const random = randomNumbers(seed);
  const strings = new Map<string, string>();
  const calls: { readonly f: string; readonly key: string; value?: string }[] = [];
  const ops: NewOp[] = [];
  for (const { kind, operation, process, time } of momentsOf(random, { ...shape, isCrashed: () => false })) {
    if (kind === INVOKE) {
      const dice = random();
      const f = dice < PUT_SHARE ? 'put' : dice < PUT_SHARE + APPEND_SHARE ? 'append' : 'get';
      const key = `k${Math.floor(random() * shape.keys)}`;
      calls[operation] = { f, key, ...(f !== 'get' && { value: `x ${operation} y` }) };
    }
    const call = calls[operation]!;
    const before = strings.get(call.key) ?? '';
    if (kind !== EFFECT) ops.push({ ...call, process, time, type: kind === INVOKE ? 'invoke' : 'ok' });
    else if (call.f === 'get') call.value = before;
    else strings.set(call.key, `${call.f === 'put' ? '' : before}${call.value}`);
  }
  return History.of(ops);
}
