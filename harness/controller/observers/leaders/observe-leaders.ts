// Records in leaders.jsonl which nodes lead during a run.

import { rolesOf } from '../../../core/system-roles.ts';
import type { Timer } from '../../../core/time/clock.ts';
import { stormPollMs } from '../../../facts/storm-conditions.ts';
import { nodeNames } from '../../../nemesis/fault-context.ts';
import { findLeaders } from '../../../nemesis/leaders/find-leaders.ts';
import { mayHaveLeader } from '../../../nemesis/leaders/may-have-leader.ts';
import { withinRoleOf } from '../../../nemesis/roles/role-context.ts';
import { leaderLines, readLeaders } from '../../../run-directory/leaders-file.ts';
import type { RunningTest } from '../../state/running-test.ts';
import type { Observer } from '../observer.ts';
import { watchLeaders } from './watch-leaders.ts';

export function observeLeaders({ environment, time, state }: RunningTest, timer: Timer): Observer {
  const { path } = state.directory;
  if (path === undefined) return {};
  let watch: { stop(): Promise<void> } | undefined;
  let stopped: Promise<void> | undefined;
  return {
    beforeOperations({ clock, context }) {
      const roles = rolesOf(context.system, nodeNames(environment));
      const watched =
        roles.length === 1 ? roles : roles.filter((role) => mayHaveLeader(role) || role.system.raft);
      watch = watchLeaders({
        find: (node, signal) => findLeaders(withinRoleOf(context, node.name), [node], signal),
        nodes: environment.nodes.filter(({ name }) => watched.some(({ nodes }) => nodes.includes(name))),
        clock,
        timer,
        mayPoll: (node) => context.triggers.mayPoll(node),
        minPollMs: () => stormPollMs(context.storm.conditions),
        wallMs: () => time.wallMs(),
        write: leaderLines(path, (reason) => state.observer.note?.(reason)),
        watchClaims: environment.watchClaims,
      });
    },
    afterOperations() {
      stopped = watch?.stop();
    },
    afterHeal: async () => stopped,
    finish: async () => ({ recordings: { leaderLines: await readLeaders(path) } }),
  };
}
