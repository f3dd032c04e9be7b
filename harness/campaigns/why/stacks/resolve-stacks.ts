// Resolves the stacks of all programs in a replay, which may differ from node to node.

import type { Frame } from '../../../run-directory/explanation.ts';
import type { Capture, FunctionEntry, Journal, TaskEvent } from '../inspection/journal.ts';
import { withSource } from './source-lines.ts';
import { loadSymbols, type Symbols } from './symbols.ts';

export interface ResolvedStacks {
  readonly stacks: ReadonlyMap<Capture | FunctionEntry, readonly Frame[]>;
  readonly gaps: readonly string[];
}

/** The symbols of the programs behind these events, by the program's number. */
export async function symbolsFor(
  events: readonly TaskEvent[],
  journal: Journal,
): Promise<ReadonlyMap<number, Symbols>> {
  const used = journal.programs.filter(({ number }) => events.some(({ program }) => program === number));
  return new Map(
    await Promise.all(
      used.map(async (program) => [program.number, await loadSymbols(journal.directory, program)] as const),
    ),
  );
}

export async function resolveStacks(
  symbols: ReadonlyMap<number, Symbols>,
  journal: Journal,
): Promise<ResolvedStacks> {
  const stacks = new Map<Capture | FunctionEntry, readonly Frame[]>();
  const gaps = new Set<string>();
  for (const each of symbols.values()) {
    const resolved = await each.resolve(journal);
    for (const [event, frames] of resolved.stacks) stacks.set(event, frames);
    if (resolved.gap !== undefined) gaps.add(resolved.gap);
  }
  return { stacks, gaps: [...gaps] };
}

/** Adds source lines to the frames of an event. */
export function withSources(
  frames: readonly Frame[],
  { program }: TaskEvent,
  { programs }: Journal,
): Frame[] {
  const builtAt = programs.find(({ number }) => number === program)?.modifiedAt ?? 0;
  return frames.map((frame) => withSource(frame, builtAt));
}
