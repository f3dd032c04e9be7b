// Skews clocks while another fault keeps the leader from its followers, since that is when a lease depends on them. The leader's
// clock goes back, so that it overstays its lease. The others' go forward, so that they stop honoring it early. Both jumps must follow
// the last heartbeat, which would renew the lease by the new time.

import { evidenceIn, parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import { affectedTargets } from '../../../checkers/faults/fault-spans.ts';
import type { Call, Op } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import type { NodeName } from '../../core/environment.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { pending, type Wrapper, wrapper } from '../../generator/generator.ts';
import { cutOffBy } from '../await-write.ts';
import { parseRoleTarget } from '../roles/role-target.ts';

/** Longer than most leases and failovers. A store whose timers use the wall clock may stall for as long after the reset. */
export const leaseJumpMs = 30_000;
/** A leader that resumes needs its wrong clock until it has answered the reads that are waiting. */
const resetDelayMs = 250;
/** Most random pauses are shorter than an election and the read after it, and no failover makes up for that. */
const firstPauseMs = 4_000;
const reset: Call = { f: 'reset-clock', value: 'all' };

/** By the call that takes a leader away, the call that brings it back. */
const heals: Readonly<Record<string, string>> = { 'start-partition': 'stop-partition', pause: 'resume' };
const leaderTargets: readonly (Json | undefined)[] = ['leader', 'each-leader', 'primaries'];

export interface AimedSkew {
  readonly nodes: readonly NodeName[];
  /** The user has limited the fault to the leader. */
  readonly sparesFollowers: boolean;
  /** A failover skews clocks at each cut. Random faults do at every second one that targets the leader, since skew may hide a bug. */
  readonly during: 'failover' | 'random faults';
}

interface State {
  /** They come before any call of the wrapped generator, and not before `dueAt`. */
  readonly queue: readonly Call[];
  readonly dueAt: number;
  /** The name of its own call that is in progress. */
  readonly calling?: string | undefined;
  /** The wrapped generator's latest injection, if the jumps are to follow it. */
  readonly chosen?: Call | undefined;
  /** The calls whose next injection at the leader leaves the clocks alone. */
  readonly skipsNext: readonly string[];
  /** Set by the first pause with skew. The wrapped generator makes no call before this time. */
  readonly pausedUntil?: number;
  /** The call after which the clocks are reset. */
  readonly heal?: string | undefined;
}

/** Wraps a generator of the nemesis, which does not see the added calls. */
export function withAimedSkew(options: AimedSkew): Wrapper {
  return wrapper<State>(
    { queue: [], dueAt: 0, skipsNext: [] },
    {
      next(self, context) {
        const [call, ...queue] = self.state.queue;
        if (call === undefined) {
          const { pausedUntil = 0 } = self.state;
          if (context.time < pausedUntil) return pending(self, pausedUntil);
          const next = self.inner.next(context);
          // The clock's own schedule would end the skew early. The reset after the heal serves both.
          const isPremature =
            self.state.heal !== undefined && next.kind === 'op' && next.op.call.f === reset.f;
          return isPremature ? self.around(next.rest).next(context) : self.pass(next);
        }
        if (!context.free.includes('nemesis')) return pending(self, Infinity);
        if (context.time < self.state.dueAt) return pending(self, self.state.dueAt);
        const rest = self.around(self.inner, { ...self.state, queue, calling: call.f });
        return { kind: 'op', op: { time: context.time, thread: 'nemesis', call }, rest };
      },
      update(self, context, event) {
        const { state } = self;
        if (event.f === state.calling)
          return event.type === 'invoke' ? self : self.around(self.inner, { ...state, calling: undefined });
        const step = event.type === 'invoke' ? afterInvocation : afterCompletion;
        return self.around(self.inner.update(context, event), step(state, event, options));
      },
    },
  );
}

function afterInvocation(state: State, call: Call, { during }: AimedSkew): State {
  const { f, value } = call;
  if (!Object.hasOwn(heals, f)) return state;
  if (during === 'failover') return { ...state, chosen: call };
  const isAtLeader = leaderTargets.includes(parseRoleTarget(value)?.target ?? value);
  if (!isAtLeader || state.heal !== undefined) return { ...state, chosen: undefined };
  const others = state.skipsNext.filter((each) => each !== f);
  return state.skipsNext.includes(f)
    ? { ...state, chosen: undefined, skipsNext: others }
    : { ...state, chosen: call, skipsNext: [...others, f] };
}

function afterCompletion(state: State, event: Op, options: AimedSkew): State {
  if (event.f === state.heal)
    return { ...state, queue: [reset], dueAt: event.time + resetDelayMs * nanosPerMs, heal: undefined };
  if (event.f !== state.chosen?.f) return state;
  const leaders = nodesTakenAway(event, options.nodes);
  const followers = options.nodes.filter((node) => !leaders.includes(node));
  if (leaders.length === 0 || followers.length === 0) return state;
  // Unlike names, these words still fit if `why` drops an earlier fault, and another node leads.
  const queue = hitsReportedLeader(state.chosen, event)
    ? jumps('primaries', 'followers', options)
    : jumps(leaders, followers, options);
  const isFirstPause = event.f === 'pause' && state.pausedUntil === undefined;
  const hold = isFirstPause && { pausedUntil: event.time + firstPauseMs * nanosPerMs };
  return { ...state, ...hold, queue, dueAt: 0, heal: heals[event.f] };
}

/** A leader that was only inferred may not be inferred again. */
function hitsReportedLeader(injection: Call, completion: Op): boolean {
  return leaderTargets.includes(injection.value) && evidenceIn(completion.value).leaderBasis === undefined;
}

function nodesTakenAway(event: Op, nodes: readonly NodeName[]): readonly NodeName[] {
  const outcome = parseFaultRecord(event.value);
  if (outcome?.status !== 'applied') return [];
  return event.f === 'pause' ? (affectedTargets(outcome) ?? []) : cutOffBy(event, nodes);
}

/** Each direction is a call of its own, so that `why` can tell which of them matters. */
function jumps(leader: Json, followers: Json, { sparesFollowers }: AimedSkew): readonly Call[] {
  const back = { f: 'bump-clock', value: { targets: leader, byMs: -leaseJumpMs } };
  const forward = { f: 'bump-clock', value: { targets: followers, byMs: leaseJumpMs } };
  return sparesFollowers ? [back] : [back, forward];
}
