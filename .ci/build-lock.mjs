// Lets one build at a time write to `dist`. Each announces itself with a file, and backs off if it then sees another. The file of a
// build that was killed holds up nobody.

import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { dist, modifiedAt, writeFile } from './project.mjs';

/** After this long, the PID is taken to belong to another program. */
const maxBuildMs = 600_000;

const lockOf = (pid) => join(dist, `build-${pid}.lock`);

function isBuilding(pid) {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if (error.code === 'ESRCH') return false;
  }
  return Date.now() - modifiedAt(lockOf(pid)) < maxBuildMs;
}

function tryLock() {
  writeFile(lockOf(process.pid), '');
  const pids = readdirSync(dist).flatMap((name) => /^build-(\d+)\.lock$/.exec(name)?.[1] ?? []);
  const others = pids.map(Number).filter((pid) => pid !== process.pid);
  const isFree = !others.some(isBuilding);
  if (!isFree) unlock();
  return isFree;
}

function unlock() {
  rmSync(lockOf(process.pid), { force: true });
}

export async function withBuildLock(build) {
  while (!tryLock()) await sleep(50 + 100 * Math.random());
  try {
    await build();
  } finally {
    unlock();
  }
}
