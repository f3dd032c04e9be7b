// Finds the files that local processes have open for writing, on Linux.

import { readdirSync, readlinkSync } from 'node:fs';
import { readOrUndefined } from '../../core/process/os-process.ts';

const accessModeMask = 0o3;

/** Includes writable shared mappings, and excludes standard output and error. */
export function filesWrittenBy(pid: number): readonly string[] {
  try {
    const open = readdirSync(`/proc/${pid}/fd`).flatMap((descriptor) => {
      const flags = /^flags:\s*(\d+)/m.exec(readOrUndefined(`/proc/${pid}/fdinfo/${descriptor}`) ?? '')?.[1];
      const isWritable = (Number.parseInt(flags ?? '0', 8) & accessModeMask) !== 0;
      return isWritable && Number(descriptor) > 2 ? readlinkSync(`/proc/${pid}/fd/${descriptor}`) : [];
    });
    const maps = readOrUndefined(`/proc/${pid}/maps`) ?? '';
    const mapped = [...maps.matchAll(/^\S+ .w.s [^/\n]*(\/.*)$/gm)].map(([, path = '']) => path);
    return [...open, ...mapped].filter((path) => /^\/(?!(?:dev|proc|sys)\/)/.test(path));
  } catch {
    // The process has exited, or has closed a file meanwhile.
    return [];
  }
}
