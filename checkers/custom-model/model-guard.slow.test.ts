import { expect, it } from 'vitest';
import { done, scripted } from '../history/scripted-history.fixture.ts';
import { legal } from '../model.ts';
import { check } from './check-custom.ts';

const model = {
  init: () => 0,
  step(state: number, { f }: { readonly f: string }) {
    if (f === 'spin') for (;;) state++;
    return legal(state);
  },
};

const on = (key: string, f: string) => done(0, f).map((op) => ({ ...op, key }));

it('a step that never returns ends at the time limit', async () => {
  const history = scripted(...on('a', 'fine'), ...on('b', 'fine'), ...on('b', 'spin'));
  // The clock is left out of the polls, so that a busy machine still reaches the endless step.
  const result = await check(history, model, { giveUp: () => undefined, timeLeftMs: () => 500 });
  expect(result).toMatchObject({ validity: 'unknown', lacks: [{ of: 'time' }] });
  expect(result.summary).toMatch(
    /^key b: .* did not return within the time limit.*1 other key is linearizable/,
  );
}, 30_000);
