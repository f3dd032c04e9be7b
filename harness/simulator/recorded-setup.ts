// What later simulations of this process and of its workers take from a run that they repeat or vary.

const variable = 'FAULTLINE_RECORDED_SETUP';

export interface RecordedSetup {
  /** The PATH that its nodes had. */
  readonly path?: string;
  /** The directory on this machine that corresponds to its working directory. */
  readonly directory?: string;
  /** The IDs of its container images, oldest first. They are used if they are available, even if their tags have moved. */
  readonly imageIds?: readonly string[];
}

export function useRecordedSetup(setup: RecordedSetup): void {
  process.env[variable] = JSON.stringify(setup);
}

export function recordedSetup(): RecordedSetup {
  return JSON.parse(process.env[variable] ?? '{}') as RecordedSetup;
}
