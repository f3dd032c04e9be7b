// A partition, and why decisions need a majority (§5.2).

import { comparison, type Demo } from './demo.ts';

export const splitBrain: Demo = {
  name: 'split-brain',
  title: 'a partition, with and without majorities',
  before: [
    'Five nodes are partitioned into two and three. Two majorities of five nodes have at least one node in common, so at most' +
      ' one side can commit writes. The minority must refuse them for as long as the partition lasts: it gives up availability' +
      ' for consistency.',
  ],
  scenes: () =>
    comparison(
      { nodes: 5 },
      'a majority is a quorum',
      ['minority-quorum', 'half of the nodes, rounded down, is a quorum'],
      async (stage, isMutant) => {
        stage.start(...stage.names);
        const leader = await stage.elected();
        await stage.pass(300);
        await stage.write(leader, 1);
        const minority = [leader, stage.names.find((name) => name !== leader) ?? ''];
        const majority = stage.names.filter((name) => !minority.includes(name));
        for (const a of minority) for (const b of majority) stage.cut(a, b);
        stage.trace.add(undefined, `partition between ${minority.join(', ')} and ${majority.join(', ')}`);
        const other = await stage.elected(majority);
        await stage.pass(200);
        const majorityAcked = await stage.write(other, 2);
        const minorityAcked = await stage.write(leader, 3);
        stage.world.network.heal();
        stage.trace.add(undefined, 'partition healed');
        await stage.pass(2_000);
        await stage.read(await stage.elected());
        return {
          outcome: minorityAcked
            ? 'Both sides acknowledged a write, and one of the two is lost.'
            : 'Only the side with a majority acknowledged its write.',
          isAsExpected: majorityAcked && minorityAcked === isMutant,
        };
      },
    ),
  after: ['Quorums are not about the number of copies: any two of them must have a node in common (§5.2).'],
};
