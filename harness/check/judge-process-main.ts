// The program of a judging process: it gets paths one after the other and answers with verdicts.

import { type FileVerdict, judgeFile } from './judge-file.ts';
import type { JudgeOptions } from './judge-options.ts';

interface ToJudge {
  readonly path: string;
  readonly options: JudgeOptions;
  readonly json: boolean;
}

/** The answer for a path; `broke` is the stack of an unexpected error. */
export type FromJudge = { readonly verdict: FileVerdict } | { readonly broke: string };

/** Whether the parent is gone. Polled in the search, which blocks the event loop. */
const parent = process.ppid;
const isAlone = (): boolean => process.ppid !== parent;

process.on('message', ({ path, options, json }: ToJudge) => {
  judgeFile(path, options, json, isAlone).then(
    (verdict) => process.send?.({ verdict } satisfies FromJudge),
    (error: Error) => process.send?.({ broke: error.stack ?? error.message } satisfies FromJudge),
  );
});
process.on('disconnect', () => process.exit());
process.send?.('ready');
