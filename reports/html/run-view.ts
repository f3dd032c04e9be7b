// Run data that several sections use. Each part is computed on first use, so that an error breaks only the
// sections that use it, not the page.

import type { TestRun } from '../../harness/run/finished-run.ts';
import { type FaultAction, faultActions, type ShadedSpan, shadedSpans } from '../model/fault-history.ts';
import { type MissedRecovery, missedRecovery } from '../model/missed-recovery.ts';
import { type RunFacts, runFacts } from '../model/run-facts.ts';
import { Operations } from '../timeline/operations.ts';
import { pageData } from '../timeline/page-data.ts';
import { withDistinctColors } from './distinct-colors.ts';

export class RunView {
  readonly run: TestRun;
  #facts: RunFacts | undefined;
  #actions: readonly FaultAction[] | undefined;
  #spans: readonly ShadedSpan[] | undefined;
  #operations: Operations | undefined;

  constructor(run: TestRun) {
    this.run = { ...run, plan: { ...run.plan, faults: withDistinctColors(run.plan.faults) } };
  }

  get facts(): RunFacts {
    return (this.#facts ??= runFacts(this.run.history));
  }

  get actions(): readonly FaultAction[] {
    return (this.#actions ??= faultActions(this.run.history, this.run.plan.faults));
  }

  get spans(): readonly ShadedSpan[] {
    return (this.#spans ??= shadedSpans(this.run.history, this.run.plan.faults));
  }

  get missedRecovery(): MissedRecovery | undefined {
    return missedRecovery(this.run.history);
  }

  get operations(): Operations {
    return (this.#operations ??= new Operations(pageData(this)));
  }
}
