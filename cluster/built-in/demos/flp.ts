// The FLP impossibility result: Fischer, Lynch and Paterson, "Impossibility of distributed consensus with one faulty
// process", Journal of the ACM 32(2), 1985. The assumption that makes consensus possible: Dwork, Lynch and Stockmeyer,
// "Consensus in the presence of partial synchrony", Journal of the ACM 35(2), 1988.

import { type BrokenRule, watchRules } from '../simulator/oracles/raft-oracle.ts';
import { raftMessageOf } from '../simulator/world/network/frames.ts';
import { type Demo, type Scene, scene } from './demo.ts';
import type { Stage } from './stage.ts';

const defaultElectionMs = 300;
/** Maximum message delay in the scenes with bounded delays. */
const maxDelayMs = 100;
/** Time from which delays are bounded in the last scene. */
const stabilizationMs = 4_000;

/** Delay in microseconds that outlasts any candidacy: an election timeout is at most twice `electionMs`. */
const adversaryDelayUs = (electionMs: number): number => 2_500 * electionMs;

export const flp: Demo = {
  name: 'flp',
  title: 'a correct cluster that never elects a leader because messages are late',
  before: [
    'Fischer, Lynch and Paterson proved in 1985: if message delays are unbounded and one process may crash, every' +
      ' deterministic consensus protocol that never decides wrongly has a run in which it never decides. No process needs to' +
      ' crash in that run, and every message arrives. A slow process just cannot be distinguished from a crashed one.',
    'The proof uses an adversary that chooses which message arrives next. Here is such an adversary for Raft: it delays every' +
      ' vote request until its candidate has started another election in a later term. It drops and alters nothing, and all' +
      ' other messages are delivered immediately.',
  ],
  async scenes() {
    return [
      await unbounded(
        `election timeouts of ${defaultElectionMs} to ${2 * defaultElectionMs} ms`,
        defaultElectionMs,
      ),
      await unbounded(
        'timeouts four times as long, and the adversary waits longer too',
        4 * defaultElectionMs,
      ),
      await bounded(`the same adversary, with delays of at most ${maxDelayMs} ms`, 0),
      await bounded(
        `unbounded delays for ${stabilizationMs / 1_000} s, then at most ${maxDelayMs} ms`,
        stabilizationMs,
      ),
    ];
  },
  after: [
    'No election timeout defeats this adversary, because some delay exceeds it. Random timeouts do not help either: they' +
      ' prevent repeated split votes, but the adversary sees them.',
    'Safety never depends on time: no term had two leaders, and no two nodes had different states. Only liveness does. Raft' +
      ' needs message delays far below the election timeout (§5.6), as in the third scene. It is enough that the bound holds' +
      ' from some unknown point on, as in the fourth (Dwork, Lynch and Stockmeyer, 1988).',
    'So a test must separate the two: a history without a valid order is wrong whatever the network did, but a cluster without a' +
      ' leader is wrong only if the network has worked for a while. Faultline therefore heals all faults before it' +
      ' expects a leader.',
  ],
};

/** Delays every vote request until its candidate has given up. */
function unbounded(title: string, electionMs: number): Promise<Scene> {
  return scene(title, { nodes: 3, flags: [`--election-ms=${electionMs}`] }, async (stage) => {
    const watch = watchLeaders(stage);
    let held = 0;
    const delayUs = adversaryDelayUs(electionMs);
    stage.world.network.adversary = (_link, frame) => {
      if (raftMessageOf(frame)?.kind !== 'request-vote') return 'pass';
      held += 1;
      return { delayUs };
    };
    stage.start(...stage.names);
    const forMs = 40 * electionMs;
    await stage.pass(forMs);
    const terms = Math.max(...stage.world.machines.map(({ watched }) => watched?.replica?.raft.term ?? 0));
    return {
      outcome:
        `After ${forMs / 1_000} s: ${terms} terms, ${watch.leaders()} leaders, ${held} vote requests delayed by ` +
        `${delayUs / 1_000} ms each. ${watch.safety()}`,
      isAsExpected: watch.leaders() === 0 && terms > 5 && watch.isSafe(),
    };
  });
}

/** An adversary that can delay messages by at most `maxDelayMs` from `fromMs` on. */
function bounded(title: string, fromMs: number): Promise<Scene> {
  return scene(title, { nodes: 3, flags: [`--election-ms=${defaultElectionMs}`] }, async (stage) => {
    const watch = watchLeaders(stage);
    stage.world.network.adversary = (_link, frame) => {
      if (raftMessageOf(frame)?.kind !== 'request-vote') return 'pass';
      const isUnbounded = stage.world.time.nowUs < fromMs * 1_000;
      return { delayUs: isUnbounded ? adversaryDelayUs(defaultElectionMs) : maxDelayMs * 1_000 };
    };
    stage.start(...stage.names);
    if (fromMs > 0) {
      await stage.pass(fromMs);
      stage.trace.add(undefined, `message delays are at most ${maxDelayMs} ms from now on`);
    }
    const early = watch.leaders();
    const leader = await stage.elected();
    const atMs = stage.world.time.nowUs / 1_000;
    const isDone = await stage.write(leader, 1);
    const after = fromMs === 0 ? '' : `, ${(atMs - fromMs).toFixed(0)} ms after delays were bounded`;
    return {
      outcome: `${leader} is the leader after ${atMs.toFixed(0)} ms${after}, and acknowledges writes. ${watch.safety()}`,
      isAsExpected: early === 0 && isDone && watch.isSafe(),
    };
  });
}

/** Counts the terms that had a leader, and checks the safety properties of Raft. */
function watchLeaders(stage: Stage) {
  const terms = new Set<number>();
  let broken: BrokenRule | undefined;
  watchRules(stage.world, (what) => {
    broken = what;
  });
  stage.world.observe(() => {
    for (const { term } of stage.leaders) terms.add(term);
  });
  return {
    leaders: (): number => terms.size,
    isSafe: (): boolean => broken === undefined,
    safety: (): string => (broken === undefined ? 'No Raft rule was broken.' : `${broken.summary}.`),
  };
}
