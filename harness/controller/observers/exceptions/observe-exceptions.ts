// Collects the exceptions that the nodes log.

import type { CountedException } from '../../../facts/recorded-facts.ts';
import type { RunningTest } from '../../state/running-test.ts';
import type { Observer } from '../observer.ts';
import { ExceptionWatch } from './watch-exceptions.ts';

export function observeExceptions({ plan, environment, state }: RunningTest): Observer {
  const watch = new ExceptionWatch(environment.nodes, plan.summary.faults);
  const reader = { listsOutage: plan.system.listsOutage, mask: plan.maskSecrets ?? String };
  let loggedExceptions: readonly CountedException[] | undefined;
  const collect = async (): Promise<void> => {
    loggedExceptions ??= watch.collect(reader, state.exits);
  };
  return {
    observe: (op) => watch.observe(op),
    beforeStop: collect,
    // A run that has failed does not stop its nodes.
    afterStop: collect,
    finish: async () => (loggedExceptions?.length ? { facts: { loggedExceptions } } : {}),
  };
}
