// Notes what the system has used in a run, which its adapter and its environment have counted all along.

import { addedField } from '../../../checkers/history/added-calls.ts';
import { defined } from '../../core/defined.ts';
import { maskSecrets } from '../../core/secrets/known-secrets.ts';
import { settingFacts } from '../../verdict/live.ts';
import type { RunningTest } from '../state/running-test.ts';
import type { Observer } from './observer.ts';

/** Its messages, and the commands that its nodes ran. */
export function observeUsage({ plan, environment, state }: RunningTest): Observer {
  return {
    async afterStop() {
      const commandWords =
        plan.environment.simulatesController === true
          ? plan.system.commandWords().map((word) => maskSecrets(word))
          : undefined;
      Object.assign(state.seen, defined({ messageCounts: environment.messageCounts?.(), commandWords }));
    },
  };
}

/** The messages of the first failover, which count toward no threshold. */
export function observeFailoverMessages({ environment }: RunningTest): Observer {
  const countSent = () => environment.messageCounts?.().reduce((sum, { count }) => sum + count, 0);
  let sentBefore: number | undefined;
  let failoverMessages: number | undefined;
  let isInFailover = false;
  return {
    observe({ process, type, f, value, ext }) {
      if (process !== 'nemesis') return;
      if (f === 'phase' && value === 'main') sentBefore ??= countSent();
      if (type === 'invoke') isInFailover = ext?.[addedField] === 'failover';
      else if (isInFailover && sentBefore !== undefined) failoverMessages = (countSent() ?? 0) - sentBefore;
    },
    finish: async () => ({ facts: defined({ failoverMessages }) }),
  };
}

/** The settings that its adapter has read. */
export function observeSettings({ plan, state }: RunningTest): Observer {
  return {
    async afterStop() {
      // On a running cluster, declared settings are not part of the plan.
      const reads = plan.summary.isAttached ? undefined : plan.system.readSettings?.();
      if (reads !== undefined) Object.assign(state.seen, settingFacts(plan, reads));
    },
  };
}
