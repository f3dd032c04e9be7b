// Transfers leadership between nodes. This interrupts operations on the old leader, and tests whether the new one serves
// requests too early.

import { roleTraitsOf } from '../../../core/system-roles.ts';
import { type FaultType, runningLeaders, runningMembers, skipped } from '../fault-context.ts';
import { commandTraits } from '../fault-traits.ts';
import { parseTargets } from '../targets.ts';
import { commandFault, runAdminCommand } from './command-fault.ts';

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
          const running = runningMembers(context);
          const [leader] = await runningLeaders(context, signal);
          const spec = parseTargets(value, 'one');
          const isAllowed = (name: string) => !Array.isArray(spec) || spec.includes(name);
          const [to] = random.shuffle(running.filter(({ name }) => name !== leader && isAllowed(name)));
          if (leader === undefined) return skipped('no node claims to be the leader');
          if (to === undefined) return skipped('no other node is running');
          const command = async (timeoutSignal: AbortSignal) => {
            release?.();
            await administration.handOver?.(to, running, timeoutSignal);
          };
          return runAdminCommand(context, f, { targets: [to.name], from: leader }, signal, command);
        },
        // The transfer is over even if another fault has left the cluster without a leader.
        async settle(signal) {
          return { status: 'applied', evidence: { leaders: await runningLeaders(context, signal) } };
        },
      }
    );
  },
  { inBackground: ['transfer-leader'] },
);
