// A demo explains one property of consensus with a few scenes, each run in a simulated cluster.

import { Stage, type StageOptions } from './stage.ts';

export interface Scene {
  /** The scenario and the cluster that runs it. */
  readonly title: string;
  /** Events of the run, one column per node. */
  readonly trace: readonly string[];
  /** The result in one sentence. */
  readonly outcome: string;
  /** False if the run did not end as the demo's text says. */
  readonly isAsExpected: boolean;
}

export interface Demo {
  readonly name: string;
  /** One line for the list of demos. */
  readonly title: string;
  /** Paragraphs printed before the scenes. */
  readonly before: readonly string[];
  scenes(): Promise<readonly Scene[]>;
  /** Paragraphs printed after the scenes. */
  readonly after: readonly string[];
}

type Play = (stage: Stage, isMutant: boolean) => Promise<Omit<Scene, 'title' | 'trace'>>;

export async function scene(title: string, options: StageOptions, play: Play): Promise<Scene> {
  const stage = new Stage(options);
  const end = await play(stage, options.mutant !== undefined);
  return { title, trace: shortened(stage.trace.lines()), ...end };
}

/** Plays the same scenario with correct nodes, and with a mutant. */
export async function comparison(
  options: StageOptions,
  correct: string,
  [mutant, broken]: readonly [mutant: string, title: string],
  play: Play,
): Promise<readonly Scene[]> {
  return [
    await scene(correct, options, play),
    await scene(`${broken} (mutant ${mutant})`, { ...options, mutant }, play),
  ];
}

const maxLines = 64;
const firstLines = 24;
const lastLines = 4;

/** Keeps the first and the last lines of a long trace. */
function shortened(lines: readonly string[]): readonly string[] {
  if (lines.length <= maxLines) return lines;
  const omitted = lines.length - firstLines - lastLines;
  return [
    ...lines.slice(0, firstLines),
    `            … ${omitted} similar lines`,
    ...lines.slice(-lastLines),
  ];
}
