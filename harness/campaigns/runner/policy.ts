// What a configuration file requires and accepts. The package's type declarations include this file, so it imports no schema.

/** A known violation. It applies to tests and fuzz trials that match all of the given properties. */
export interface ExpectedViolation {
  readonly test?: string;
  readonly workload?: string;
  readonly system?: string;
  readonly environment?: string;
  readonly fault?: string;
  /** Faults that must all have taken effect. */
  readonly faults?: readonly string[];
  /** Values that the adapter's settings must have, such as `sync=lazy,cache=0`. */
  readonly settings?: string;
  /** The kind of violation, such as `stale-read` or `crashes`. Without it and `signature`, only reads of old values are accepted. */
  readonly kind?: string;
  /** One finding as a campaign names it, such as `crash: panic: no snapshot`. */
  readonly signature?: string;
  readonly reason: string;
  /** The last day on which it is accepted, such as 2027-03-31. */
  readonly until: string;
}

/** What a passing gate needs besides valid runs. */
export interface Policy {
  readonly requiredWorkloads?: readonly string[];
  readonly requiredFaults?: readonly string[];
  /** The minimum share of operations that get a response, in every test, from 0 to 1. */
  readonly minAvailability?: number;
  /** The maximum time from any heal until throughput is back to 90%. */
  readonly maxRecoveryMs?: number;
  readonly expectedViolations?: readonly ExpectedViolation[];
  /** The ID of the Docker image to be released, such as `sha256:81551dadaee9…`. No test may use a different image. */
  readonly image?: string;
}
