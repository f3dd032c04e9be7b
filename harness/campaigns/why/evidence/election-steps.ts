// The elections during a violation, as steps: from Raft's messages if the run has them, or else from who claimed to lead.

import { entryText, logEndText } from '../../../../checkers/raft/events.ts';
import type { Election } from '../../../../checkers/raft/overview/election-log.ts';
import { isFolded, type RaftOverview } from '../../../../checkers/raft/overview/overview.ts';
import type { Step } from '../../../run-directory/explanation.ts';
import { readLeaders } from '../../../run-directory/leaders-file.ts';

const maxStepsPerGroup = 24;

export async function electionSteps(
  overview: RaftOverview | undefined,
  directory: string,
  from: number,
  to: number,
): Promise<readonly Step[]> {
  const steps = (overview?.groups ?? []).flatMap(({ elections }) =>
    elections
      .flatMap((row) => (isFolded(row) ? [] : stepsOf(row)))
      .filter(({ time }) => from <= time && time <= to)
      .sort((a, b) => a.time - b.time)
      .slice(-maxStepsPerGroup),
  );
  if (steps.length > 0) return steps;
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

/** Empty unless the election produced a leader. */
function stepsOf({ term, candidate, request, votes, wonAt, overwrites }: Election): readonly Step[] {
  if (wonAt === undefined) return [];
  const step = (time: number, from: string, text: string): Step => ({ time, kind: 'log', from, text });
  const log = request?.last === undefined ? '' : `, with a log that ${logEndText(request.last)}`;
  return [
    ...(request === undefined ? [] : [step(request.time, candidate, `asks for votes in term ${term}${log}`)]),
    ...votes.map(({ time, node }) => step(time, node, `votes for ${candidate} in term ${term}`)),
    step(wonAt, candidate, `sends its first append as the leader of term ${term}`),
    ...overwrites.map(({ time, node, last }) =>
      step(time, node, `follows ${candidate} in term ${term}, and no longer has ${entryText(last)}`),
    ),
  ];
}
