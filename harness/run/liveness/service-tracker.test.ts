import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { ServiceTracker } from './service-tracker.ts';

const completions: Record<string, Pick<Op, 'type' | 'error'>> = {
  '+': { type: 'ok' },
  '-': { type: 'info', error: { code: 'store-error', message: 'HTTP 503' } },
  '?': { type: 'info', error: { code: 'timeout' } },
  '~': { type: 'fail', error: { code: 'cas-mismatch' } },
};
const marks: Record<string, string> = {
  main: 'phase',
  fault: 'kill',
  heal: 'await-leader',
  wait: 'await-recovery',
};

/** Each word is a mark, or a node with the outcome of its call. The call is `buy`, unless the word begins with `list:`. */
function lostAfter(script: string, gone = '') {
  const tracker = new ServiceTracker(['buy', 'list'], [['a', 'b']], (node) => node === gone);
  const words = script.split(' ');
  for (const [time, word] of words.entries()) {
    const mark = marks[word];
    const call = {
      index: 0,
      time,
      process: 0,
      f: word.startsWith('list:') ? 'list' : 'buy',
      node: word.at(-2) ?? '',
    };
    tracker.observe({ ...call, type: 'invoke', ...(mark && { process: 'nemesis', f: mark }) });
    if (mark === undefined) tracker.observe({ ...call, type: 'ok', ...completions[word.slice(-1)] });
  }
  const lost = tracker.shortfall(words.includes('wait') ? words.indexOf('wait') : undefined)?.lost;
  return lost && [...new Set(lost.map(({ node, f, error = 'timeout' }) => `${node} ${f} ${error}`))];
}

it.each([
  ['all nodes serve again', 'a+ b+ fault a- heal a+ b~', undefined],
  ['a node has not been tried', 'a+ b+ fault heal a+ wait a+', []],
  ['a node fails for ever', 'a+ b+ fault heal a+ b- wait b- a+', ['b buy HTTP 503']],
  ['one call fails for ever', 'a+ b+ list:a+ fault heal list:a+ b+ a- wait a- list:a+', ['a buy HTTP 503']],
  ['a success before the last heal does not count', 'a+ fault a+ heal wait a- b-', ['a buy HTTP 503']],
  ['a node fails again after a success', 'a+ b+ fault heal a+ b+ b- b- wait b-', ['b buy HTTP 503']],
  ['one success during the wait is enough', 'a+ b+ fault heal a+ b- wait b+ b- b-', undefined],
  ['a new leader takes over', 'a+ b- fault heal a- b+', undefined],
  ['a standby takes over', 'a+ b? fault heal a? a? b+', undefined],
  ['no node takes over', 'a+ b? fault heal wait a? b?', ['a buy timeout']],
  ['the leader changed during the warm-up', 'a+ b- a- b+ fault heal a- b+', undefined],
  ['it changed just before the first fault', 'a+ b- a+ a+ a+ a+ a- b+ fault heal wait a- b+', undefined],
  ['a call that often fails begins to time out', 'a+ a- b+ b- fault heal a+ wait b?', ['b buy timeout']],
  ['a node stops serving without a fault', 'a+ b+ main b- b- heal a+ wait b-', ['b buy HTTP 503']],
])('%s', (_, script, lost) => {
  expect(lostAfter(script)).toEqual(lost);
});

it('does not wait for a node that need not come back', () => {
  expect(lostAfter('a+ b+ fault heal a+ wait b-', 'b')).toBeUndefined();
});
