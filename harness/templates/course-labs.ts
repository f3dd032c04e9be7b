// The files with which Faultline tests solutions of the Raft labs in MIT's course 6.5840, earlier 6.824. They make each server of a lab
// a process, without a change to the solution.

import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { UsageError } from '../core/errors.ts';
import { scriptPath } from '../core/process/script-path.ts';

/** By the name for `faultline init`: the directory of the lab. */
const directories = { 'mit-raft': 'raft', 'mit-kvraft': 'kvraft', 'mit-shardkv': 'shardkv' } as const;

export type CourseLab = keyof typeof directories;

export const courseLabs = Object.keys(directories) as readonly CourseLab[];

interface Layout {
  readonly since: number;
  /** The suffix of the lab directories. */
  readonly suffix: string;
  /** The directory of the persister. */
  readonly persister: string;
  /** Parts of a server that answers with the clerks of the lab. */
  readonly clerks: readonly string[];
  /** What clerks and servers keep from other packages, by the path of the file that opens it. */
  readonly access: (directory: string) => readonly [path: string, source: string];
}

const layouts: readonly Layout[] = [
  {
    since: 2025,
    suffix: '1',
    persister: 'tester1',
    clerks: ['clerks', 'apply', '2025/clerk-of'],
    access: () => ['tester1/client-to', 'client-to'],
  },
  {
    since: 2021,
    suffix: '',
    persister: 'raft',
    clerks: ['clerks', '2021/clerk-of'],
    access: (directory) => [`${directory}/raft-of`, directory],
  },
];

export interface LabFile {
  readonly path: string;
  readonly text: string;
}

/** For the current directory. Throws UsageError if the lab is not there. */
export function labFiles(lab: CourseLab): readonly LabFile[] {
  const directory = directories[lab];
  const [, module] =
    /^module\s+(\S+)/m.exec(existsSync('go.mod') ? readFileSync('go.mod', 'utf8') : '') ?? [];
  const layout = layouts.find(({ suffix }) => existsSync(directory + suffix));
  if (module === undefined || layout === undefined) {
    const directories = layouts.map(({ suffix }) => directory + suffix).join(' or ');
    const hint = existsSync('src/go.mod') ? ': cd src' : '';
    throw new UsageError(
      `init ${lab}: run it in the directory that contains go.mod and ${directories}${hint}`,
    );
  }
  const { since, suffix, persister, clerks, access } = layout;
  const hasClerks = lab !== 'mit-raft';
  const program = [
    'network',
    'clients',
    ...(hasClerks ? clerks : ['apply']),
    directory,
    `${since}/start-${directory}`,
  ];
  const added = [
    ['labrpc/end', 'end'],
    [`${persister}/keep`, 'keep'],
    ...(hasClerks ? [access(directory)] : []),
  ];
  const goFile = (path: string, source: string): LabFile => ({
    path: `${lab}/${path}.go`,
    text: sourceOf(`${source}.go.txt`)
      .replaceAll('"6.5840/', `"${module}/`)
      .replace('package tester', `package ${persister.replace(suffix, '')}`),
  });
  return [
    // The clerks of the earlier labs only put and append.
    {
      path: `${lab}/store.mjs`,
      text: sourceOf(`store/${lab}.mjs`).replace(since === 2021 ? ", 'cas'" : '', ''),
    },
    {
      path: `${lab}/servers.mjs`,
      text: sourceOf('store/servers.mjs').replace('tester1/', `${persister}/`),
    },
    ...program.map((part) => goFile(`_server/${basename(part)}`, `server/${part}`)),
    ...added.map(([path = '', source = '']) => goFile(`_added/${path}`, `added/${source}`)),
  ];
}

function sourceOf(path: string): string {
  return readFileSync(scriptPath(`../harness/templates/course-labs/${path}`), 'utf8');
}
