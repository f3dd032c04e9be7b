// The manual's commands as examples that stand alone, and what runs them in an installed package.

import { mkdir, mkdtemp, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { isInstalled } from '../cli/end-to-end/compiled-tool.fixture.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { exampleNode } from '../templates/objects.ts';
import { applyDiff, type Page, root, sessionsOf } from './documents.fixture.ts';
import { installPackage } from './package.fixture.ts';

/** Contents by name. */
export type Files = Readonly<Record<string, string>>;

export interface Example {
  /** The page, or the `init` command that wrote the files. */
  readonly source: string;
  readonly files: Files;
  /** Commands that build the store first. */
  readonly setup: readonly string[];
  readonly command: string;
  readonly exitCode: number;
  /** The output as the page shows it, where `…` stands for any text. */
  readonly output: string;
}

/**
 * Each command of these sections, with the files that it uses. A diff or a build lasts until the end of its section, and a
 * section's own file hides another section's of the same name.
 */
export function examplesOf(sections: readonly Page[]): readonly Example[] {
  const shared = Object.assign({}, ...sections.map(filesOf)) as Files;
  return sections.flatMap((section) => {
    const [source = ''] = section.path.split('#');
    const examples: Example[] = [];
    const setup: string[] = [];
    let node = exampleNode('register');
    for (const block of section.blocks) {
      if (block.language === 'diff') node = applyDiff(node, block.text);
      const available = { ...shared, ...filesOf(section), 'example-node.mjs': node };
      for (const session of sessionsOf({ ...section, blocks: [block] })) {
        const { output } = session;
        const command = session.command.replace(/^npx /, '');
        const files = filesUsedBy([...setup, command], available);
        examples.push({
          source,
          files,
          setup: [...setup],
          command,
          exitCode: exitCodeOf(output),
          output,
        });
        if (/^(?:gcc|docker build) /.test(command)) setup.push(command);
      }
    }
    return examples;
  });
}

/** The sections whose examples need a Docker engine. */
export const dockerSections = [
  'docs/compose.md#test-a-compose-project',
  'docs/images.md#your-own-image',
  'docs/environments.md#run-a-test-in-docker',
  'docs/environments.md#run-your-own-system-in-docker',
] as const;

const walkthroughs = ['README.md', 'docs/getting-started.md', 'docs/tutorial.md'];

/** Whether the commands of this section work in a project that earlier ones have set up, so that none stands alone. */
export function isWalkthrough(path: string): boolean {
  return walkthroughs.some((page) => path.startsWith(page));
}

function filesOf({ blocks }: Page): Files {
  return Object.fromEntries(blocks.flatMap(({ file, text }) => (file === undefined ? [] : [[file, text]])));
}

/** Files that a command or another file reads without naming them. */
const impliedFiles = [
  [/^faultline gate(?!.* --config )/, 'faultline.config.mjs'],
  [/^docker build |^ +build: /m, 'Dockerfile'],
] as const;

function filesUsedBy(commands: readonly string[], available: Files): Files {
  const texts = [...commands];
  const used = new Map<string, string>();
  for (const text of texts) {
    const implied = impliedFiles.flatMap(([pattern, name]) => (pattern.test(text) ? [name] : []));
    for (const name of [...(text.match(/[\w.-]+\.\w+/g) ?? []), ...implied]) {
      const contents = available[name];
      if (contents === undefined || used.has(name)) continue;
      used.set(name, contents);
      texts.push(contents);
    }
  }
  return Object.fromEntries(used);
}

/** The exit code of the verdict that an output shows. */
export function exitCodeOf(output: string): number {
  if (/^INVALID\b/m.test(output)) return exitCodes.violation;
  return /^UNKNOWN\b/m.test(output) ? exitCodes.unknown : exitCodes.valid;
}

/** The tools that an example needs, by a part of its commands. */
const toolsByPart = {
  './redis': 'redis-server',
  'python-store.mjs': 'python3',
  'redis-tls.mjs': 'openssl',
  './etcd': 'etcd',
  'status samples': 'etcd',
  'gcc ': 'gcc',
  '--language python': 'python3',
  '--language go': 'go',
};

export function missingToolOf({ source, setup, command }: Example): string | undefined {
  if (command.includes('--dry-run')) return undefined;
  const text = [source, ...setup, command].join('\n');
  return Object.entries(toolsByPart).find(([part, tool]) => text.includes(part) && !isInstalled(tool))?.[1];
}

/** Installs the package and those that examples use beside it. Returns the path of the `faultline` command. */
export async function installForExamples(directory: string): Promise<string> {
  const { bin } = await installPackage(directory);
  for (const name of ['vitest', 'typescript'])
    await symlink(join(root, 'node_modules', name), join(directory, 'node_modules', name));
  return bin;
}

export async function writeFiles(directory: string, files: Files): Promise<void> {
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(directory, name)), { recursive: true });
    await writeFile(join(directory, name), text);
  }
}

/** Writes the example's files into a new directory in the project, and returns it. */
export async function writeExample(project: string, { files }: Example): Promise<string> {
  const directory = await mkdtemp(join(project, 'example-'));
  await writeFiles(directory, files);
  return directory;
}

export function startsNodes({ command }: Example): boolean {
  return !/^faultline check | --dry-run/.test(command);
}

/** The example's command, without the second run of a simulated store's violation unless its output shows that. */
export function withoutRerun({ command, exitCode, output }: Example): string {
  const isSimulatedStore = /^faultline test .*--env sim/.test(command) && / --(?:system|bin) /.test(command);
  const reruns = exitCode === exitCodes.violation && isSimulatedStore;
  return reruns && !output.includes('Reproducible') ? `${command} --without rerun` : command;
}

export function runCommand(command: string, cwd: string, bin: string) {
  const [program = '', ...args] = wordsOf(command);
  const script = { faultline: bin, vitest: join(root, 'node_modules/vitest/vitest.mjs') }[program];
  const run = execa({ cwd, reject: false });
  return script === undefined ? run(program, args) : run('node', [script, ...args]);
}

export interface Printed {
  readonly exitCode: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs `faultline` with its standard output on a terminal of 80 columns, and any other program as it is. */
export async function runAsShown(command: string, cwd: string, bin: string): Promise<Printed> {
  const [, npx, args] = /^(npx )?faultline (.*)/.exec(command) ?? [];
  if (args === undefined) {
    const { exitCode, stdout, stderr } = await runCommand(command, cwd, bin);
    return { exitCode, stdout, stderr };
  }
  const env = {
    // The pages show a user's terminal, and CI gets a log instead.
    CI: '',
    GITHUB_ACTIONS: '',
    TERM: 'xterm',
    NO_COLOR: '1',
    SHELL: '/bin/sh',
    BIN: bin,
    // Faultline writes `npx` before the commands that it suggests if npm has started it.
    npm_lifecycle_event: npx === undefined ? '' : 'start',
  };
  const line = `stty cols 80; exec node "$BIN" ${args} </dev/null 2>&3`;
  const { exitCode, stdout, stderr } = await execa({ cwd, env, stdin: 'ignore', reject: false })('sh', [
    '-c',
    'exec script --quiet --return --command "$0" /dev/null 3>&2',
    line,
  ]);
  return { exitCode, stdout: stdout.replaceAll('\r', ''), stderr };
}

export function wordsOf(command: string): string[] {
  const parts = command.matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g);
  return [...parts].map(([, single, double, plain]) => single ?? double ?? plain ?? '');
}

/** What the compiler says of the JavaScript and TypeScript modules among these files. */
export async function typeErrorsOf(directory: string, files: readonly string[]): Promise<string> {
  const flags =
    '--noEmit --strict --noImplicitAny false --allowJs --checkJs --skipLibCheck --module nodenext --target es2023';
  const words = [
    join(root, 'node_modules/typescript/bin/tsc'),
    ...flags.split(' '),
    '--types',
    'node',
    '--typeRoots',
    join(root, 'node_modules/@types'),
    ...files.filter((file) => /\.m[jt]s$/.test(file)),
  ];
  return (await execa('node', words, { cwd: directory, reject: false })).stdout;
}
