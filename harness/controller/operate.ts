// Runs the clients and the nemesis on a cluster that is up, from the warm-up to the final reads, and records their history.

import { evidenceIn } from '../../checkers/faults/fault-record.ts';
import { rarePlacesIn } from '../../checkers/faults/rare-places.ts';
import type { HarnessMeasures } from '../api/run.ts';
import { clockFromNow } from '../core/time/run-time.ts';
import type { Nemesis } from '../nemesis/nemesis.ts';
import type { Cluster } from './cluster/cluster.ts';
import { NodeLifecycle } from './cluster/node-lifecycle.ts';
import { watchViolations } from './fail-fast/watch-violations.ts';
import { interpret } from './interpreter/interpreter.ts';
import type { Observers } from './observers/observers.ts';
import { runPhases } from './phases/phases.ts';
import { resumingLate } from './phases/wait-for-resume.ts';
import { prepareClients } from './prepare-clients.ts';
import { prepareNemesis } from './prepare-nemesis.ts';
import { prepareScript } from './prepare-script.ts';
import { prepareRecovery } from './recovery/prepare-recovery.ts';
import { recordFollowers } from './recovery/record-followers.ts';
import { runStreams } from './run-streams.ts';
import type { RunState } from './state/run-state.ts';

/** Every fault is healed before this returns or throws. */
export async function operate(cluster: Cluster, observers: Observers): Promise<HarnessMeasures> {
  const { plan, time, state } = cluster;
  using streams = runStreams(plan, time);
  const clock = clockFromNow(time);
  const clients = prepareClients(cluster, streams.operations);
  // The laps are calls of the nemesis, so they are made before the lifecycle that they will consult.
  const recovery = prepareRecovery(cluster, clock, (node): boolean => lifecycle.isGone(node));
  const nemesis = prepareNemesis(cluster, streams.faults, observers.raft, recovery.laps);
  const { context } = nemesis;
  const { extraMs } = recovery.schedule;
  const lifecycle = new NodeLifecycle({ ...cluster, context, clock, extraMs }, nemesis.composed);
  const executor = prepareScript(cluster, clients, nemesis, clock);
  const violations = watchViolations(cluster, observers);
  // Each part supplies some members of `ScheduleOptions`. The nemesis's `faults` replace the plan's names for them.
  const generator =
    plan.generator ??
    runPhases({
      ...plan.summary,
      ...plan,
      ...clients.schedule,
      ...nemesis.schedule,
      ...recovery.schedule,
      executor,
      doubtedKey: state.failFast?.doubtedKey,
    });

  // The schedule heals its own faults, unless the run ends early: by Ctrl-C, a violation or a failure. They are then healed at once,
  // so that open calls can complete, and again at the end, in case one was still being injected.
  const heal = () => healFaults(lifecycle.nemesis, state);
  const healEarly = () => void heal();
  state.end.signal.addEventListener('abort', healEarly);
  observers.beforeOperations({ clock, context });
  try {
    const { eventLoopLagMs, achievedRate, lateReplies } = await interpret({
      ...clients.interpreter,
      generator,
      nemesis: plan.waitForResume ? resumingLate(lifecycle.nemesis, time) : lifecycle.nemesis,
      nemesisTimeoutMs: nemesis.timeoutMs,
      isLeftOut: (planned, now) =>
        executor?.excludes(planned) === true || clients.interpreter.isLeftOut?.(planned, now) === true,
      subscribe: (wake) => executor?.subscribe(wake),
      clock,
      timers: time.timers,
      measureLag: () => time.measureLag(),
      signal: state.end.signal,
      record(op) {
        for (const part of [nemesis, recovery, clients, observers, executor]) part?.observe(op);
        state.record(op);
        // These two read the history, and need the event in it.
        violations.observe(op);
        lifecycle.observe(op);
      },
    });
    return { eventLoopLagMs, achievedRate, lateReplies };
  } finally {
    state.end.signal.removeEventListener('abort', healEarly);
    executor?.[Symbol.dispose]();
    violations.stop();
    state.failFast?.end();
    observers.afterOperations();
    await heal();
    await observers.afterHeal();
    await lifecycle.finish(() =>
      recordFollowers(cluster, observers, { clock, extraMs, clients: clients.interpreter, lifecycle }),
    );
  }
}

/** A heal that cannot be verified is a problem of the run. */
async function healFaults(nemesis: Nemesis, state: RunState): Promise<void> {
  const outcome = await nemesis.restore();
  const heldIn = Object.values(outcome.evidence).flatMap((each) => rarePlacesIn(evidenceIn(each)));
  if (heldIn.length > 0) state.seen.heldAtEnd = heldIn;
  // The reason of an aborted run has been reported already.
  if (outcome.status === 'failed' && !state.end.isForEnvironment)
    state.problem('heal', outcome.reason ?? 'a fault could not be verified as healed');
}
