// What a campaign prints about its trials: each finding as soon as it is seen, and later where it is saved.

import { safeLine, shortened } from '../../../reports/text/safe-text.ts';
import { newViolationsOf, type TrialLine, type TrialViolation } from './trial-line.ts';
import { trialName } from './trial-name.ts';

/** Follows the trial's name in the line that announces a finding. */
export const findingLabel = 'violation: ';

const [maxTextLength, maxSignatureLength] = [400, 60];

export class CampaignNews {
  readonly #print: (text: string) => void;
  readonly #mention: (text: string) => void;
  /** By signature, the seed that showed it first. With several jobs, another trial may be recorded before that one. */
  readonly #announced = new Map<string, number>();

  /** `mention` gets the lines that a terminal need not keep. */
  constructor(print: (text: string) => void, mention = print) {
    this.#print = print;
    this.#mention = mention;
  }

  get findings(): number {
    return this.#announced.size;
  }

  /** The line's accepted violations must be marked. */
  announce(line: TrialLine): void {
    for (const { signature, sentence } of newViolationsOf(line)) {
      if (this.#announced.has(signature)) continue;
      this.#announced.set(signature, line.seed);
      this.#say(line, findingLabel + sentence);
    }
  }

  /** For a recorded trial. `fresh` are the violations that no trial before it had. */
  confirm(line: TrialLine, fresh: readonly TrialViolation[]): void {
    const { seed, run, repeats } = line;
    for (const { sentence, accepted } of fresh)
      if (accepted !== undefined) this.#say(line, `known violation: ${sentence}`, this.#mention);
    const isFirst = ({ signature }: TrialViolation): boolean =>
      this.#announced.get(signature) === seed || fresh.some((each) => each.signature === signature);
    const names = newViolationsOf(line)
      .filter(isFirst)
      .map(({ signature }) => `"${shortened(signature, maxSignatureLength)}"`);
    const place = run === undefined ? '' : ` saved in ${run}`;
    const rerun = repeats === undefined ? '' : repeats ? ' [reproducible]' : ' [the rerun differed]';
    if (names.length > 0 && place + rerun !== '')
      this.#say(line, names.join(', ') + place + rerun, this.#mention);
  }

  /** Says why a recorded trial has no verdict, if it is a harness failure or the first with its reason. */
  explain(line: TrialLine): void {
    const { note, finding, run } = line;
    const problem = note ?? (finding?.kind === 'harness' ? finding.summary : undefined);
    if (problem !== undefined && (run !== undefined || finding !== undefined))
      this.#say(line, problem, this.#mention);
  }

  #say(line: TrialLine, text: string, print = this.#print): void {
    print(`${trialName(line)}: ${safeLine(shortened(text, maxTextLength))}`);
  }
}
