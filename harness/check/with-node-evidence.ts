// Adds what the text of a violation says about the nodes: who led, and the messages behind a breach of Raft's rules.

import type { TestRun } from '../run-directory/finished-run.ts';
import { readLeaders } from '../run-directory/leaders-file.ts';
import { readRaftBreach } from './read-raft-breach.ts';

export async function withNodeEvidence(run: TestRun, directory: string): Promise<TestRun> {
  if (run.result.validity !== 'invalid') return run;
  const [leaders, raft] = await Promise.all([readLeaders(directory), readRaftBreach(run, directory)]);
  return { ...run, watched: { leaders, logs: [], ...(raft && { raft }) } };
}
