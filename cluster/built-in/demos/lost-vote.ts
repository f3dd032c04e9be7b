// A vote that is lost in a crash (§5.2, figure 2).

import { raftMessageOf } from '../simulator/world/network/frames.ts';
import { comparison, type Demo } from './demo.ts';

export const lostVote: Demo = {
  name: 'lost-vote',
  title: 'a node that forgets its vote in a crash',
  before: [
    'A term has at most one leader because each node votes only once in it. A node that crashes right after it has sent its' +
      ' vote, and restarts without it, votes again. The term then has two leaders, and their logs have different entries with' +
      ' the same index and term, which Raft assumes to be identical (§5.3, log matching).',
  ],
  scenes: () =>
    comparison(
      { nodes: 5 },
      'votes are on disk before they are sent',
      ['forgotten-term', 'terms and votes are lost in a crash'],
      async (stage, isMutant) => {
        const [late = '', voter = '', early = '', witness = '', ally = ''] = stage.names;
        // The nodes that receive the requests of each candidate. The pre-vote of `ally` reaches the late candidate after
        // 220 ms, so that this candidate asks for votes after the early one.
        const reached = new Map([
          [early, [voter, witness]],
          [late, [witness, ally, voter]],
        ]);
        let hasVoted = false;
        const { network, time } = stage.world;
        network.adversary = ({ from, to }, frame) => {
          const kind = raftMessageOf(frame)?.kind;
          if (kind === 'pre-vote' || kind === 'request-vote') {
            const isToOther = kind === 'pre-vote' ? to !== voter : to !== witness;
            return reached.get(from)?.includes(to) && (from === early || isToOther) ? 'pass' : 'drop';
          }
          if (kind === 'pre-voted' && from === ally && to === late) return { delayUs: 220_000 };
          return kind === 'append' ? 'drop' : 'pass';
        };
        network.observe(({ from, to }, frame, phase) => {
          const message = raftMessageOf(frame);
          if (hasVoted || phase !== 'sent' || from !== voter || message?.kind !== 'vote' || !message.granted)
            return;
          hasVoted = true;
          stage.trace.add(voter, `votes for ${to} in term ${message.term}`);
          time.after(0, () => {
            stage.crash(voter);
            time.after(20_000, () => stage.start(voter));
          });
        });
        const leadersOf = new Map<number, Set<string>>();
        stage.world.observe(() => {
          for (const { name, term } of stage.leaders) {
            leadersOf.set(term, (leadersOf.get(term) ?? new Set<string>()).add(name));
          }
        });
        stage.start(...stage.names);
        await stage.until(`${early} as the leader`, () => leadersOf.size > 0);
        await stage.pass(250);
        const shared = [...leadersOf].find(([, names]) => names.size > 1);
        return {
          outcome:
            shared === undefined
              ? "The voter remembered its vote, so the term's second candidate was not elected."
              : `Term ${shared[0]} has two leaders, ${[...shared[1]].join(' and ')}, each elected by a majority.`,
          isAsExpected: hasVoted && (shared !== undefined) === isMutant,
        };
      },
    ),
  after: [
    'Randomly timed crashes rarely hit these few milliseconds. The fuzzer triggers crashes on events, such as a vote that was' +
      ' just sent.',
  ],
};
