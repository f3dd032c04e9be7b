// A Vitest setup file that appends the CPU time of each test file to $FILE_CPU_LOG. It counts the processes that the file has waited
// for, but no containers.

import { appendFileSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { beforeAll, expect } from 'vitest';

const ticksPerSecond = 100;

/** The user and system time of this process and of its children: fields 14 to 17 in proc_pid_stat(5). */
function cpuSeconds() {
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const fieldsFromThird = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return fieldsFromThird.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / ticksPerSecond;
}

const before = cpuSeconds();
const file = relative(process.cwd(), expect.getState().testPath);
// The first cleanup function runs last, after the file has stopped its processes.
beforeAll(
  () => () => appendFileSync(process.env.FILE_CPU_LOG, `${(cpuSeconds() - before).toFixed(1)}\t${file}\n`),
);
