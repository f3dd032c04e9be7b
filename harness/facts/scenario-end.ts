// How a user's scenario ended. It is a member of run.json.

export type ScenarioEnd = {
  readonly steps: number;
  /** The keys that clients other than Faultline's may have changed. */
  readonly outsideKeys?: readonly string[];
  /** The places of the triggers whose event did not come within their timeout. */
  readonly missedTriggers?: readonly string[];
} & (
  | { readonly kind: 'finished' }
  | {
      /** A step could not happen, an assertion failed, or the scenario threw another error. */
      readonly kind: 'impossible' | 'assertion' | 'error';
      /** Such as `old-leader.mjs:7`. */
      readonly place: string;
      readonly reason: string;
    }
);

/** The member of an invocation's `ext` that has the place of its step. */
export const stepField = 'faultline/step';
