// Records Raft's messages in raft.jsonl.gz.

import { errorText } from '../../../core/error-text.ts';
import { writeRaftRecording } from '../../../run-directory/raft/recording-file.ts';
import type { RunningTest } from '../../state/running-test.ts';
import { findSaveDirectory, type Observed, type Observer } from '../observer.ts';
import { RaftWatch } from './raft-watch.ts';

export class RaftObserver extends RaftWatch implements Observer {
  readonly #test: RunningTest;
  #observed: Observed = {};

  constructor(test: RunningTest) {
    super(test.plan, test.environment, test.time, (error) => reportError(test, error));
    this.#test = test;
  }

  beforeStart(): Promise<void> {
    return this.start();
  }

  beforeStop(): Promise<void> {
    return this.flush();
  }

  async afterStop(): Promise<void> {
    const directory = findSaveDirectory(this.#test);
    if (directory === undefined) return;
    try {
      const { recording, facts } = await this.readRest();
      this.#observed = { facts, recordings: { raftRecording: recording } };
      if (recording !== undefined) writeRaftRecording(directory, recording);
    } catch (error) {
      reportError(this.#test, error);
    }
  }

  async finish(): Promise<Observed> {
    return this.#observed;
  }
}

function reportError({ plan, state }: RunningTest, error: unknown): void {
  // Without the declaration, unusable messages change no verdict.
  if (!plan.summary.declaresRaft)
    return state.warn(`Raft's rules were not checked to the end: ${errorText(error)}`);
  state.problem('Raft messages', error);
  // The event whose observer found the error is not in the history yet.
  if (state.currentStage === 'operations') queueMicrotask(() => state.end.forProblem());
}
