import { expect, it } from 'vitest';
import { describeExit } from './describe-exit.ts';

it.each([
  ['listening\nlost the shop', 'lost the shop'],
  ['listening\nlost the shop\nworker stopped', 'lost the shop; worker stopped'],
  ['fatal: the ledger is off\nclosing the pool\nworker stopped', 'fatal: the ledger is off; worker stopped'],
  ['ERROR the ledger is off\n12 jobs were open', 'ERROR the ledger is off; 12 jobs were open'],
])('quotes the reason in %j', (lastWords, reason) => {
  expect(describeExit({ node: 'app', code: 1, signal: null, lastWords })).toBe(
    `exited with code 1: ${reason}`,
  );
});
