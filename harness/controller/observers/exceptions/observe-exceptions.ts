// Collects the exceptions that the nodes log.

import type { CountedException } from '../../../facts/recorded-facts.ts';
import type { RunningTest } from '../../state/running-test.ts';
import type { Observer } from '../observer.ts';
import { ExceptionWatch } from './watch-exceptions.ts';

export function observeExceptions({ plan, environment, state }: RunningTest): Observer {
  const watch = new ExceptionWatch(environment.nodes, plan.summary.faults);
  const reader = { listsOutage: plan.system.listsOutage, mask: plan.maskSecrets ?? String };
  let loggedExceptions: readonly CountedException[] | undefined;
  const isAssertion = ({ kind }: CountedException): boolean => kind === 'assertion';
  return {
    observe: (op) => watch.observe(op),
    async beforeStop() {
      loggedExceptions = watch.collect(reader, state.exits);
    },
    // A shutdown causes exceptions of its own, but may fail no assertion. A run that has failed does not stop its nodes.
    async afterStop() {
      const all = watch.collect(reader, state.exits);
      const others = (loggedExceptions ?? all).filter((each) => !isAssertion(each));
      loggedExceptions = [...all.filter(isAssertion), ...others];
    },
    finish: async () => (loggedExceptions?.length ? { facts: { loggedExceptions } } : {}),
  };
}
