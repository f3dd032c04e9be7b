// Figure 8 of the Raft paper (§5.4.2).

import { comparison, type Demo } from './demo.ts';

export const figure8: Demo = {
  name: 'figure-8',
  title: 'an entry on a majority that is not committed (figure 8 of the Raft paper)',
  before: [
    'An entry of an earlier term is not committed when a majority has it: a node with a later entry can still be elected and' +
      ' overwrite it. So a leader counts only entries of its own term, and earlier ones are committed along with them (§5.4.2).',
  ],
  scenes: () =>
    comparison(
      { nodes: 5 },
      'a leader counts only entries of its own term',
      ['figure-8', 'a leader counts all entries'],
      async (stage, isMutant) => {
        const [s1 = '', s2 = '', s3 = '', s4 = '', s5 = ''] = stage.names;
        const replica = (name: string) => stage.world.machine(name).watched?.replica;
        const lastIndex = (name: string): number => replica(name)?.raft.lastIndex ?? 0;
        const holdersOf = (value: number): readonly string[] =>
          stage.names.filter((name) => replica(name)?.register.read('x').value === value);
        stage.start(...stage.names);
        await stage.elect(s1, stage.names);
        await stage.pass(300);
        const settled = lastIndex(s1);

        stage.trace.add(undefined, `(a) ${s1} writes x = 1, which reaches only ${s2}`);
        for (const name of [s3, s4, s5]) stage.cut(s1, name);
        void stage.put(s1, 'x', 1);
        await stage.until(`the entry at ${s2}`, () => lastIndex(s2) > settled);
        await stage.pass(20);
        stage.crash(s1);

        stage.trace.add(
          undefined,
          `(b) ${s3} and ${s4} elect ${s5}, which writes x = 2; no other node receives it`,
        );
        stage.withholdEntries(s5);
        await stage.elect(s5, [s3, s4]);
        void stage.put(s5, 'x', 2);
        await stage.until(`the entry at ${s5}`, () => lastIndex(s5) > settled);
        await stage.pass(20);
        stage.crash(s5);

        stage.trace.add(
          undefined,
          `(c) ${s1} restarts, is elected by ${s2} and ${s3}, and replicates x = 1 to a majority`,
        );
        stage.start(s1);
        stage.world.network.heal();
        stage.cut(s1, s4);
        await stage.elect(s1, [s2, s3]);
        await stage.pass(100);
        // As in the figure, this leader also has a later write that reaches no other node.
        stage.withholdEntries(s1);
        void stage.put(s1, 'x', 3);
        await stage.pass(100);
        const committed = holdersOf(1);
        if (committed.length > 0) stage.trace.add(undefined, `x = 1 is committed on ${committed.join(', ')}`);
        stage.crash(s1);

        stage.trace.add(undefined, `(d) ${s5} restarts, and asks ${s2}, ${s3} and ${s4} for their votes`);
        stage.withholdEntries(undefined);
        stage.start(s5);
        const isElected = await stage.elect(s5, [s2, s3, s4], 5_000).then(
          () => true,
          () => false,
        );
        if (!isElected) stage.trace.add(undefined, `${s5} gets no vote in 5 s, because its log is older`);
        await stage.pass(300);
        const overwriting = holdersOf(2);
        if (overwriting.length > 0)
          stage.trace.add(undefined, `x = 2 is committed on ${overwriting.join(', ')}`);
        const isLost = committed.length > 0 && overwriting.length > 0;
        return {
          outcome: isLost
            ? 'The committed write x = 1 was overwritten.'
            : `${s1} committed x = 1 together with the first entry of its term. ${s5} lacks that entry, so it is not elected.`,
          isAsExpected: committed.length > 0 && isLost === isMutant && isElected === isLost,
        };
      },
    ),
  after: [
    'The figure needs three precisely timed crashes. The built-in Raft starts each term with a no-op entry, which commits all' +
      ' earlier entries within one round trip, so this rarely happens.',
  ],
};
