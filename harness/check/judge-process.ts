// A process that judges one file after the other. In a thread, a file that fills the heap could
// end the whole command, because V8 ends the process for some kinds of memory exhaustion.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { heapLimitBytes } from '../../checkers/budget/heap-limit.ts';
import { programPath } from '../core/process/program-path.ts';
import type { FileVerdict } from './judge-file.ts';
import type { JudgeOptions } from './judge-options.ts';
import type { FromJudge } from './judge-process-main.ts';

/** The last part of a dying process's output says why. */
const KEPT_OUTPUT = 16_384;

export type JudgeProcess = ReturnType<typeof judgeProcess>;

export function judgeProcess(options: JudgeOptions, json: boolean) {
  let running: ReturnType<typeof startProcess> | undefined;
  return {
    /** One path at a time. If the process dies, the verdict on its file is unknown with the reason, and the next file gets a new process. */
    async judge(path: string): Promise<FileVerdict> {
      running ??= startProcess();
      const { child, isReady, death } = running;
      const answer = isReady.then(async () => {
        const next = once(child, 'message');
        // A dead process is reported by its exit.
        child.send({ path, options, json }, () => {});
        const [message] = (await next) as [FromJudge];
        if ('verdict' in message) return message.verdict;
        throw Object.assign(new Error(message.broke.split('\n')[0]), { stack: message.broke });
      });
      const verdict = await Promise.race([answer, death]);
      if ('undecided' in verdict) running = undefined;
      return verdict;
    },
    end: () => void running?.child.kill('SIGKILL'),
  };
}

function startProcess() {
  const child = fork(programPath('bundle/judge-process.js'), [], {
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    serialization: 'advanced',
  });
  let said = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    said = (said + text).slice(-KEPT_OUTPUT);
  });
  const death = new Promise<FileVerdict>((resolve) => {
    // After all of its output has arrived, which may be later than its exit.
    child.once('close', (code, signal) => resolve({ undecided: whyOf(said, code, signal), notes: [] }));
  });
  // Its first message says that it is ready: earlier ones may be lost.
  return { child, isReady: once(child, 'message'), death };
}

/** A clause that follows "but" in the verdict. */
function whyOf(said: string, code: number | null, signal: NodeJS.Signals | null): string {
  if (/out of memory|Allocation failed/iu.test(said)) {
    const allowed = Math.round(heapLimitBytes() / 2 ** 20).toLocaleString('en-US');
    return `its process ran out of memory (${allowed} MB of heap allowed by Node.js)`;
  }
  if (signal === 'SIGKILL')
    return 'its process was killed (SIGKILL), as a system does that is short of memory';
  return `its process ended unexpectedly (${signal ?? `exit code ${code}`})`;
}
