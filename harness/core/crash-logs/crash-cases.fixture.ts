// Logs of crashes in many languages, in the forms that decide a signature.

import { readdirSync, readFileSync } from 'node:fs';

const directory = new URL('testdata/crashes/', import.meta.url);

const plainLogs = {
  empty: '',
  plain: 'listening on n1:7000\nwal: bad magic at offset 4096\n',
  critical: 'ERROR: n1 is slow\n[crit] page 7 is torn\nflushing\n',
  aborting: 'cannot open /var/lib/store/wal\nAborting\n[info] closing\n',
  routine: 'level=info msg="ready"\n[info] closing\n',
  stamped: '2026-03-01 10:00:00 ERROR no quorum\n2026-03-01 10:00:01 FATAL: term 7 is behind\n',
  'python-relevelled':
    '[crit] the disk is slow\nERROR: no quorum\nretrying\nTraceback (most recent call last):\n  File "/srv/a.py", line 3, in load\n    state["term"]\nKeyError: \'term\'\nclosing\n',
};

interface CrashCase {
  readonly signal: string | null;
  readonly log: string;
}

/** By title. Each log ends with exit code 1 and with a signal, and also in forms that are longer than an excerpt. */
export function crashCases(): ReadonlyMap<string, CrashCase> {
  const recorded = readdirSync(directory).map(
    (file) => [file.replace('.txt', ''), readFileSync(new URL(file, directory), 'utf8')] as const,
  );
  return new Map(
    [...recorded, ...Object.entries(plainLogs)].flatMap(([name, log]): [string, CrashCase][] => [
      [name, { signal: null, log }],
      [`${name}, signal`, { signal: 'SIGABRT', log }],
      [
        `${name}, deep stack`,
        { signal: null, log: log.replaceAll(/^[ \t].*\n/gm, (line) => line.repeat(30)) },
      ],
      [
        `${name}, long shutdown`,
        { signal: null, log: log + `closing ${'segment '.repeat(30)}\n`.repeat(10) },
      ],
    ]),
  );
}
