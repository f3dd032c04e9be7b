// Run data that several sections use. Each part is computed on first use, so that an error breaks only the
// sections that use it, not the page.

import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import {
  type FaultAction,
  faultActions,
  type ShadedSpan,
  shadedSpans,
} from '../model/faults/fault-history.ts';
import { closingWaitFrom } from '../model/operations/closing-wait.ts';
import { type MissedRecovery, missedRecovery } from '../model/operations/missed-recovery.ts';
import { completionsOf } from '../model/operations/performance.ts';
import { type RunFacts, runFacts } from '../model/operations/run-facts.ts';
import type { Completions } from '../model/operations/time-windows.ts';
import { wrongPeriod } from '../model/violation/wrong-answers.ts';
import { Operations } from '../timeline/operations.ts';
import { pageData } from '../timeline/page-data.ts';
import { withDistinctColors } from './distinct-colors.ts';
import { type Html, html } from './escape.ts';
import { type TimeAxis, timeAxis } from './pictures/time-axis.ts';
import { drawTimePicture, type TimePicture } from './pictures/time-picture.ts';
import type { WrongBand } from './pictures/violation-marks.ts';

export class RunView {
  readonly run: TestRun;
  /** The pictures that `overTime` has drawn, for the page's script. */
  readonly timePictures: TimePicture[] = [];
  #completions: Completions | undefined;
  #axis: TimeAxis | undefined;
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

  get wrong(): WrongBand | undefined {
    const period = wrongPeriod(this.run);
    return period && { from: period.from, to: period.to };
  }

  /** The time axis of the whole run. */
  get axis(): TimeAxis {
    const { end } = this.facts;
    return (this.#axis ??= timeAxis(0, end, { waitFrom: closingWaitFrom(this.run.history, end) }));
  }

  /** Draws a picture of the whole run, which the page's script redraws for the selected range. */
  overTime(picture: TimePicture): Html {
    const missed = this.missedRecovery;
    const drawn = drawTimePicture(picture, {
      axis: this.axis,
      isWhole: true,
      bands: this.spans,
      deadline: missed && { x: missed.deadline, sentence: missed.sentence },
      completions: (this.#completions ??= completionsOf(this.run.history, this.facts)),
    });
    return html`<div data-over-time="${this.timePictures.push(picture) - 1}">${drawn}</div>`;
  }

  get operations(): Operations {
    return (this.#operations ??= new Operations(pageData(this)));
  }
}
