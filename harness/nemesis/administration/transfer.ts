// Transfers leadership between nodes. This interrupts operations on the old leader, and tests whether the new one serves
// requests too early.

import { mentionsTimeout } from '../../../checkers/history/error-meanings.ts';
import { roleTraitsOf } from '../../core/system-roles.ts';
import { commandTraits } from '../../facts/fault-traits.ts';
import { runningLeaders, runningMembers } from '../choose-nodes.ts';
import type { FaultType } from '../fault-context.ts';
import { skipped } from '../outcomes.ts';
import { parseTargets } from '../targets.ts';
import { awaitElection, maxElectionWaitMs } from './await-election.ts';
import { commandFault, runAdminCommand } from './command-fault.ts';

/** Enough for the command, and for asking who leads before and after it. */
const TIMEOUT_MS = 20_000;

/** Calls: `{f: 'transfer-leader', value?: [to]}` and `{f: 'settle-leader'}`, which reports the leaders. */
export const transfer: FaultType = commandFault(
  {
    name: 'transfer',
    about: 'transfers leadership to a random node',
    ...commandTraits(
      ({ administration }) => administration?.handOver !== undefined,
      'the built-in register, or an adapter with a transferLeadership function',
    ),
    minNodes: 2,
    effect: 'other',
    band: { name: 'transfer', from: ['transfer-leader'], to: ['settle-leader'], colour: '#C9E9A0' },
  },
  (context) => {
    const { administration } = roleTraitsOf(context.system);
    return (
      administration?.handOver && {
        async inject({ f, value }, random, signal, release) {
          const [leader] = await awaitElection(context, signal, release);
          const running = runningMembers(context);
          const spec = parseTargets(value, 'one');
          const isAllowed = (name: string) => !Array.isArray(spec) || spec.includes(name);
          const [to] = random.shuffle(running.filter(({ name }) => name !== leader && isAllowed(name)));
          if (leader === undefined) return skipped('no node claims to be the leader');
          if (to === undefined)
            return skipped(
              Array.isArray(spec) && spec.includes(leader)
                ? `${leader} already leads`
                : 'no other node is running',
            );
          const command = async (timeoutSignal: AbortSignal) => {
            release?.();
            await administration.handOver?.(to, running, timeoutSignal);
          };
          const evidence = { targets: [to.name], from: leader };
          const outcome = await runAdminCommand(context, f, evidence, signal, command);
          // The store's own timeout leaves the outcome as open as Faultline's.
          const hasTimedOut = outcome.status === 'skipped' && mentionsTimeout({ code: outcome.reason ?? '' });
          if (!hasTimedOut || signal.aborted) return outcome;
          const leaders = await runningLeaders(context, signal);
          // Unless another fault has stopped the leader, it has stepped down since the call.
          const hasEffect = !leaders.includes(leader) && context.nodeStates.state(leader) === 'running';
          return hasEffect
            ? { status: 'applied', evidence: { ...evidence, leaders, note: 'the call timed out' } }
            : outcome;
        },
        // The transfer is over even if another fault has left the cluster without a leader.
        async settle(signal) {
          return { status: 'applied', evidence: { leaders: await runningLeaders(context, signal) } };
        },
      }
    );
  },
  { inBackground: ['transfer-leader'], timeoutMs: () => maxElectionWaitMs + TIMEOUT_MS },
);
