// A history of a Jepsen run with several registers: values of clients are pairs of key and value, ops of the nemesis are in
// between, a failed cas has no result, and a client that timed out does not return.

import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { check } from '../linearizability/check.ts';
import { casRegister } from '../objects/register/cas-register-model.ts';
import { parseHistory } from './read-history-file.ts';

/** `last` is the result of the last read of key 7. */
function run(last: number): string {
  return `
{:index 0, :time 1204000, :type :invoke, :process 0, :f :write, :value [7 3]}
{:index 1, :time 1310000, :type :invoke, :process 1, :f :read, :value [8 nil]}
{:index 2, :time 4100000, :type :info, :process :nemesis, :f :start-partition, :value :majority}
{:index 3, :time 5000000, :type :ok, :process 0, :f :write, :value [7 3]}
{:index 4, :time 6000000, :type :ok, :process 1, :f :read, :value [8 nil]}
{:index 5, :time 7000000, :type :invoke, :process 2, :f :cas, :value [7 [3 4]]}
{:index 6, :time 7100000, :type :invoke, :process 1, :f :cas, :value [8 [1 2]]}
{:index 7, :time 7200000, :type :fail, :process 1, :f :cas, :value [8 [1 2]], :error :precondition-failed}
{:index 8, :time 9900000, :type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n1" #{"n2" "n3"}}]}
{:index 9, :time 10000000, :type :invoke, :process 1, :f :read, :value [7 nil]}
{:index 10, :time 11000000, :type :ok, :process 1, :f :read, :value [7 4]}
{:index 11, :time 12000000, :type :invoke, :process 0, :f :read, :value [7 nil]}
{:index 12, :time 13000000, :type :ok, :process 0, :f :read, :value [7 ${last}]}
{:index 13, :time 5007000000, :type :info, :process 2, :f :cas, :value [7 [3 4]], :error :jepsen.client/timeout}
`;
}

it.each([
  // The cas that timed out has taken effect once it was read, and no later call writes 3.
  [4, 'valid'],
  [3, 'invalid'],
])('with a last read of %i the history is %s', async (last, validity) => {
  const { history, notes } = parseHistory(run(last), 'history.edn');
  expect(notes).toEqual([expect.stringContaining('all values are treated as [key value] pairs')]);
  expect(new Set([...history].flatMap(({ key }) => key ?? []))).toEqual(new Set(['7', '8']));
  expect((await check(history, casRegister(), budget({ timeMs: 10_000 }))).validity).toBe(validity);
});
