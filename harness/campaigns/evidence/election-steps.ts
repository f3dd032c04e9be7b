// The elections during a violation, as steps: from Raft's messages if the run has them, or else from who claimed to lead.

import { electionsBetween } from '../../../checkers/raft/story.ts';
import type { Step } from '../../run/observers/explanation.ts';
import { readRaftRecording } from '../../run/raft/recording-file.ts';
import { readLeaders } from '../../run/run-directory/read-leaders.ts';

export async function electionSteps(directory: string, from: number, to: number): Promise<readonly Step[]> {
  const recording = await readRaftRecording(directory);
  const scenes = recording === undefined ? [] : electionsBetween(recording, from, to);
  if (scenes.length > 0)
    return scenes.map(({ time, from: node, text }) => ({ time, kind: 'log', from: node, text }));
  const claims = (await readLeaders(directory)).filter(({ term }) => term !== undefined);
  return claims
    .filter(({ time, node }, i) => from <= time && time <= to && i > 0 && node !== claims[i - 1]?.node)
    .map(({ time, node = '', term, isInferred }) => ({
      time,
      kind: 'log',
      from: node,
      text: isInferred ? 'seems to be the leader now' : `is now the leader${term ? ` of term ${term}` : ''}`,
    }));
}
