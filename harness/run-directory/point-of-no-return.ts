// The file in which `faultline why` saves how likely a violation was at each time of a run, for the run's reports.

import { readFile } from 'node:fs/promises';
import * as v from 'valibot';
import { fileInDirectory } from '../run-directory/file-in-directory.ts';

export const pointOfNoReturnFile = 'point-of-no-return.json';

/** The reruns that were identical up to `atMs`, and had fresh randomness from then on. */
export interface RerunSample {
  readonly atMs: number;
  readonly runs: number;
  readonly failures: number;
}

/** Times are milliseconds in the history. */
export interface Reruns {
  /** In order of time. */
  readonly samples: readonly RerunSample[];
  /** When the run itself proves the violation, or else its end. */
  readonly provenMs: number;
  /** Set if the faults suffice: the reruns from the start that showed this. The samples then lack the faults after their time. */
  readonly withAllFaults?: RerunSample;
  /** Further reruns at the ends of a window that looked sharp, which had no part in choosing it. */
  readonly confirmation?: readonly RerunSample[];
}

export interface NodeEvent {
  readonly atMs: number;
  readonly kind: 'message' | 'disk' | 'log';
  /** For a message, the sender and the receiver. */
  readonly node: string;
  readonly text: string;
}

export interface PointOfNoReturn extends Reruns {
  /** Whether messages and disk calls were recorded. */
  readonly isTraced: boolean;
  /** What the nodes did in the window. */
  readonly events: readonly NodeEvent[];
  readonly omittedEvents: number;
}

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const time = v.pipe(v.number(), v.finite());
const sampleSchema = v.pipe(
  v.object({ atMs: time, runs: count, failures: count }),
  v.check(({ runs, failures }) => runs > 0 && failures <= runs),
);
const fileSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    format: v.literal(1),
    samples: v.array(sampleSchema),
    provenMs: time,
    withAllFaults: v.exactOptional(sampleSchema),
    confirmation: v.exactOptional(v.array(sampleSchema)),
    isTraced: v.boolean(),
    events: v.array(
      v.object({
        atMs: time,
        kind: v.picklist(['message', 'disk', 'log']),
        node: v.string(),
        text: v.string(),
      }),
    ),
    omittedEvents: count,
  }),
);

/** Undefined if the run has no such file. `warn` is told if the file is invalid. */
export async function readPointOfNoReturn(
  directory: string,
  warn: (text: string) => void,
): Promise<PointOfNoReturn | undefined> {
  const text = await readFile(await fileInDirectory(directory, pointOfNoReturnFile), 'utf8').catch(
    () => undefined,
  );
  if (text === undefined) return undefined;
  const parsed = v.safeParse(fileSchema, text);
  if (parsed.success) return parsed.output;
  warn(`${pointOfNoReturnFile} is invalid, so the report leaves it out: ${parsed.issues[0].message}`);
  return undefined;
}
