// `faultline init`: files to begin with: a new store with its first test, a gate for a CI server, or the file of a system.

import { existsSync } from 'node:fs';
import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { systems } from '../../cluster/systems/registry.ts';
import { type CiServer, firstConfig, workflows } from '../campaigns/gate/ci-files.ts';
import { findConfig } from '../campaigns/gate/load-config.ts';
import { UsageError } from '../core/errors.ts';
import { programPath } from '../core/process/program-path.ts';
import { unknownName } from '../core/unknown-name.ts';
import type { ArgumentsOf } from '../plan/parse-args.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { choose } from '../templates/choose.ts';
import { type ClientLanguage, type ClientProgram, clientPrograms } from '../templates/clients.ts';
import { type CourseLab, courseLabs, labFiles } from '../templates/course-labs.ts';
import { goExample, goExampleFiles } from '../templates/go-example.ts';
import { exampleNode, type FirstObjectName, firstObjects } from '../templates/objects.ts';
import { storeFile } from '../templates/store-file.ts';
import type { initSyntax } from './commands.ts';

const aboutObjects = Object.fromEntries(
  Object.entries(firstObjects).map(([name, { about }]) => [name, about]),
) as Record<FirstObjectName, string>;
const aboutLanguages: Record<ClientLanguage, string> = { javascript: 'or TypeScript', python: '', go: '' };

type InitArguments = ArgumentsOf<typeof initSyntax>;

interface FirstFile {
  readonly path: string;
  readonly text: string;
}

export async function initCommand(given: InitArguments): Promise<number> {
  const { name, ci, system, language, object, force } = given;
  const isNewStore = language !== undefined || object !== undefined;
  if (isNewStore && (name ?? system) !== undefined)
    throw new UsageError(
      `init: --language and --object write a new store; leave them out for ${name ?? system}`,
    );
  if (isCourseLab(name)) {
    const files = labFiles(name);
    return initFolder({ name, files, hint: 'Your own files need no change.', ignored: `${name}/`, force });
  }
  if (name === goExample) {
    const hint = `First: ${existsSync('go.mod') ? '' : 'go mod init my-store && '}go mod tidy`;
    return initFolder({ name, files: goExampleFiles(), hint, ignored: `${name}/server`, force });
  }
  if (name !== undefined) return initSystem(name, force);
  if (ci !== undefined && !isNewStore) return initGate(ci, system, force);
  if (!isNewStore && (system !== undefined || !process.stdin.isTTY || !process.stderr.isTTY))
    throw new UsageError(
      `init: write --object ${Object.keys(firstObjects).join('|')} and --language ${Object.keys(clientPrograms).join('|')} for the files of a new store, --ci github or --ci gitlab for those of a gate, name a system to copy its file (${namesOfFiles().join(', ')}), ${goExample} for a server in Go, or a lab of MIT's course 6.5840 (${courseLabs.join(', ')})`,
    );
  return initStore(given);
}

/** A store that runs, its clients, a first test and the workflow. */
async function initStore({ ci = 'github', language, object, force }: InitArguments): Promise<number> {
  const isAsked = language === undefined && object === undefined;
  const kind = object ?? (isAsked ? await choose('What does your store keep?', aboutObjects) : 'register');
  const spoken =
    language ?? (isAsked ? await choose('Which language do its clients use?', aboutLanguages) : 'javascript');
  const program: ClientProgram | undefined = clientPrograms[spoken];
  const files: FirstFile[] = [
    { path: 'store.mjs', text: storeFile(spoken, kind) },
    { path: 'example-node.mjs', text: exampleNode(kind) },
    ...(program === undefined ? [] : [program]),
    { path: 'faultline.config.mjs', text: firstConfig('./store.mjs', kind) },
    workflows[ci],
  ];
  const existing = files.filter(({ path }) => existsSync(path)).map(({ path }) => path);
  if (existing.length > 0 && !force)
    throw new UsageError(
      `init: nothing was written: ${existing.join(', ')} would be replaced; --force does that`,
    );
  await writeFiles(files);
  await ignore(['node_modules/', 'faultline-runs/', ...(program?.makes ?? [])]);
  await adviseInstallation();
  process.stdout.write(`Next: npx faultline test ${kind} --system ./store.mjs --nodes 3\n`);
  return exitCodes.valid;
}

interface FirstFolder {
  readonly name: string;
  readonly files: readonly FirstFile[];
  readonly hint: string;
  readonly ignored: string;
  readonly force: boolean;
}

/** Servers in Go, and the file that connects them. */
async function initFolder({ name, files, hint, ignored, force }: FirstFolder): Promise<number> {
  if (existsSync(name) && !force) throw new UsageError(`init: ${name}/ exists; --force replaces its files`);
  await writeFiles(files);
  await ignore(['faultline-runs/', ignored]);
  process.stdout.write(`${hint}\nNext: npx faultline test register --system ./${name}/store.mjs --nodes 3\n`);
  return exitCodes.valid;
}

async function initGate(ci: CiServer, system: string | undefined, force: boolean): Promise<number> {
  const { path, text } = workflows[ci];
  if (existsSync(path) && !force) {
    process.stdout.write(text);
    throw new UsageError(`init: ${path} exists; --force replaces it, or add the lines above to it`);
  }
  if (system !== undefined && !existsSync(system)) throw new UsageError(`--system ${system}: does not exist`);
  const files: FirstFile[] = [{ path, text }];
  if (findConfig('.') === undefined) files.push({ path: 'faultline.config.mjs', text: firstConfig(system) });
  await writeFiles(files);
  await ignore(['node_modules/', 'faultline-runs/']);
  await adviseInstallation();
  process.stdout.write('Next: npx faultline gate\n');
  return exitCodes.valid;
}

async function writeFiles(files: readonly FirstFile[]): Promise<void> {
  for (const { path, text } of files) {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, text);
    process.stdout.write(`Written: ${path}\n`);
  }
}

/** Adds what is missing in `.gitignore`, however it is written there. */
async function ignore(paths: readonly string[]): Promise<void> {
  const ignored = await readFile('.gitignore', 'utf8').catch(() => '');
  const there = new Set(ignored.split('\n').map((line) => line.trim().replaceAll(/^\/|\/$/g, '')));
  const missing = paths.filter((path) => !there.has(path.replace(/\/$/, '')));
  if (missing.length === 0) return;
  await appendFile('.gitignore', `${/[^\n]$/.test(ignored) ? '\n' : ''}${missing.join('\n')}\n`);
  process.stdout.write('Written: .gitignore\n');
}

async function adviseInstallation(): Promise<void> {
  const manifest = await readFile('package.json', 'utf8').catch(() => '');
  if (manifest.includes('"faultline"')) return;
  process.stdout.write(
    'package.json does not have Faultline yet, which the workflow needs: npm install --save-dev URL_OR_FILE_OF_FAULTLINE\n',
  );
}

function namesOfFiles(): readonly string[] {
  return systems.filter(({ file }) => file !== undefined).map(({ name }) => name);
}

function isCourseLab(name: string | undefined): name is CourseLab {
  return courseLabs.some((lab) => lab === name);
}

async function initSystem(name: string, force: boolean): Promise<number> {
  const entry = systems.find((system) => system.name === name);
  if (entry?.file === undefined)
    throw unknownName('init', name, [...namesOfFiles(), goExample, ...courseLabs]);
  const { file, nodes } = entry;
  const [workload = 'register'] = Object.keys(entry.make({}).objects ?? {});
  const size = nodes.max === 1 ? '--nodes 1 --nemesis kill' : '--nodes 3';
  const path = `${name}.mjs`;
  if (existsSync(path) && !force) throw new UsageError(`init: ${path} exists; --force replaces it`);
  await writeFile(path, asWritten(await readFile(programPath(file), 'utf8')));
  process.stdout.write(
    `Written: ${path}\nNext: npx faultline test ${workload} --system ./${path} --env docker ${size}\n`,
  );
  return exitCodes.valid;
}

/** With the indentation and the blank lines that the compiler changed. */
function asWritten(compiled: string): string {
  const lines = compiled.replaceAll(/^(?: {4})+/gm, (indent) => indent.slice(indent.length / 2)).split('\n');
  return lines.map((line, i) => (beginsPart(line, lines[i - 1] ?? '') ? `\n${line}` : line)).join('\n');
}

function beginsPart(line: string, before: string): boolean {
  if (line === '' || before === '') return false;
  const isImport = line.startsWith('import ');
  if (isImport !== before.startsWith('import ')) return true;
  const isComment = /^(?:\/[/*]| \*)/;
  if (isComment.test(before)) return false;
  return /^(?:}|export default )/.test(before) || line.startsWith('export ') || isComment.test(line);
}
