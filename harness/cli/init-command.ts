// `faultline init`: writes an adapter with a first test, a CI workflow, or a copy of an existing adapter.

import { existsSync } from 'node:fs';
import { appendFile, readFile } from 'node:fs/promises';
import { inspect } from 'node:util';
import { systems } from '../../cluster/systems/registry.ts';
import { localImageConfig } from '../../docker/images/store-image.ts';
import { findAdapters } from '../campaigns/gate/find-adapters.ts';
import { configIn } from '../campaigns/gate/load-config.ts';
import { faultlineClock, whyNoLocalSkew } from '../core/clock-skew/clock-binary.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { isImageArchive, isImageName } from '../core/images/image-name.ts';
import { scriptPath } from '../core/process/script-path.ts';
import { unknownName } from '../core/unknown-name.ts';
import type { ArgumentsOf } from '../plan/flags/parse-args.ts';
import { actionsFile, adapterFile } from '../templates/adapter-file.ts';
import { type CiServer, packageVariable, type Toolchain, workflowFile } from '../templates/ci-files.ts';
import { type ClientLanguage, type ClientProcess, clientProcesses } from '../templates/clients.ts';
import { configFile, type GatedStore } from '../templates/config-file.ts';
import { type CourseLab, courseLabs, labFiles } from '../templates/course-labs.ts';
import { goExample, goExampleFiles } from '../templates/go-example.ts';
import { imageMembers } from '../templates/image-start.ts';
import { exampleNode, type FirstObjectName, type FirstTest, firstObjects } from '../templates/objects.ts';
import { inspectProject } from '../templates/project.ts';
import { canPrompt, choose } from '../terminal/prompt.ts';
import { runnable } from '../terminal/runnable-commands.ts';
import { errorText } from '../terminal/terminal.ts';
import type { initSyntax } from './commands.ts';
import { describeComposeProject } from './init/compose-project.ts';
import {
  configPath,
  firstTestOf,
  gateWarnings,
  mayConfigureCopy,
  provisionalStore,
  refuseOwnRegister,
  refuseUnnamedSystem,
  storeForWorkflow,
} from './init/project-config.ts';
import { lockProject, writeProjectFile } from './init/safe-writes.ts';

const aboutObjects = Object.fromEntries(
  Object.entries(firstObjects).map(([name, { about }]) => [name, about]),
) as Record<FirstObjectName, string>;
const aboutLanguages: Record<ClientLanguage, string> = {
  javascript: 'functions in the adapter',
  typescript: 'typed functions in the adapter',
  python: 'a separate client process',
  go: 'a separate client process',
};

const results = ['faultline-runs/', 'faultline-corpus/'];

type InitArguments = ArgumentsOf<typeof initSyntax>;

interface GeneratedFile {
  readonly path: string;
  readonly text: string;
}

export async function initCommand(args: InitArguments): Promise<number> {
  const { name, ci, system, language, object, image, force } = args;
  const isNewAdapter = (language ?? object ?? image) !== undefined;
  if (image !== undefined && !isImageName(image))
    throw new UsageError(`--image: "${image}" is not an image name, such as my-store:1.4 or ./my-store.tar`);
  if (image !== undefined && (name ?? system) !== undefined)
    throw new UsageError(
      `init: --image writes a new adapter; to run ${name ?? system} in that image, pass --image to "faultline test"`,
    );
  if (isNewAdapter && (name ?? system) !== undefined)
    throw new UsageError(
      `init: --language and --object write a new adapter; remove them to use ${name ?? system}`,
    );
  if (name !== undefined) {
    if ((ci ?? system) !== undefined)
      throw new UsageError(
        `init ${name}: takes no --ci or --system; run it without them, and then: faultline init --ci ${ci ?? 'github'} --system ADAPTER`,
      );
    await initNamed(name, force);
  } else if (ci !== undefined && !isNewAdapter) await initGate(ci, system, force);
  else if (system !== undefined) throw new UsageError('init: --system needs --ci github or --ci gitlab');
  else await initAdapter(args);
  return exitCodes.valid;
}

async function initNamed(name: string, force: boolean): Promise<void> {
  if (isCourseLab(name)) {
    const hint = 'Your solution needs no changes.';
    return initDirectory({ name, files: labFiles(name), hint, ignored: `${name}/`, force });
  }
  if (name !== goExample) return initSystem(name, force);
  const hint = [
    `Fuzzing can find known bugs of the library; see ${name}/store.mjs.`,
    `First: ${existsSync('go.mod') ? '' : 'go mod init my-store && '}go mod tidy`,
  ].join('\n');
  return initDirectory({ name, files: goExampleFiles(), hint, ignored: `${name}/server`, force });
}

/** Writes an adapter, its client and a config file. Without `--image` or a Compose file, it also writes an example node, so that it runs as is. */
async function initAdapter(args: InitArguments): Promise<void> {
  const { image } = args;
  const compose = image === undefined ? await describeComposeProject(note) : undefined;
  const { object, language } = await choicesOf(args, compose?.isApplication === true);
  const client: ClientProcess | undefined = clientProcesses[language];
  if (object === 'actions' && client !== undefined)
    throw new UsageError(
      `init: actions are written in JavaScript or TypeScript, so remove --language ${language}; an action can run a test program in any language`,
    );
  const members = compose?.members ?? (image && imageMembers(image, await localImageConfig(image)));
  const adapter =
    object === 'actions'
      ? actionsFile(language === 'typescript', members)
      : adapterFile(language, object, members);
  const isExample = (image ?? compose) === undefined;
  const project = inspectProject(client === undefined ? [] : [language as Toolchain]);
  const buildsImage = image !== undefined && !isImageArchive(image) && existsSync('Dockerfile');
  const build = buildsImage ? `docker build --tag ${image} .` : project.build;
  const files: GeneratedFile[] = [
    adapter,
    ...(isExample
      ? [{ path: 'example-node.mjs', text: exampleNode(object === 'actions' ? 'set' : object) }]
      : []),
    ...(client === undefined ? [] : [client]),
    {
      path: configPath,
      text: gateConfig({ system: `./${adapter.path}`, needsDocker: !isExample, fixedNodes: compose?.nodes }),
    },
    ...(args.ci === undefined ? [] : [workflowFile(args.ci, { ...project, build, needsDocker: !isExample })]),
  ];
  await using _ = await lockProject();
  const replaced = provisionalStore();
  const existing = files
    .map(({ path }) => path)
    .filter((path) => existsSync(path) && !(replaced && path === configPath));
  if (existing.length > 0 && !args.force)
    throw new UsageError(
      `init: nothing was written, because it would overwrite ${existing.join(', ')}; use --force to allow that`,
    );
  await writeFiles(files);
  await ignore(['node_modules/', ...results, ...(client?.outputs ?? [])]);
  describeGate(`./${adapter.path}`, replaced);
  if (args.ci !== undefined && !project.listsFaultline) adviseInstallation();
  if (!isExample)
    process.stdout.write(
      `First: edit ${compose ? 'clients' : 'start'} and the client calls in ${adapter.path}\n`,
    );
  process.stdout.write(runnable('Next: npx faultline test\n'));
}

/** Asks only on a terminal, and only if neither flag was given. */
async function choicesOf(
  args: InitArguments,
  isApplication: boolean,
): Promise<{ object: FirstTest; language: ClientLanguage }> {
  const { object = 'register', language = 'javascript' } = args;
  const isChosen = (args.object ?? args.language) !== undefined;
  if (isChosen || !canPrompt()) {
    if (!isChosen) note(`No terminal to ask on; using --object ${object} --language ${language}`);
    if (isApplication && args.object === undefined)
      note(
        'This project does not look like a store. To test its own guarantees with assertions, run: faultline init --object actions --force',
      );
    return { object, language };
  }
  const actions = 'your own guarantees, as assertions: a service or an app';
  const chosenObject = await choose(
    'What do you want to test?',
    isApplication ? { actions, ...aboutObjects } : { ...aboutObjects, actions },
  );
  const { javascript, typescript } = aboutLanguages;
  const languages: Record<string, string> =
    chosenObject === 'actions' ? { javascript, typescript } : aboutLanguages;
  const chosenLanguage = chosenObject && (await choose('Which language is your client in?', languages));
  if (chosenObject === undefined || chosenLanguage === undefined)
    throw new UsageError('init: canceled; nothing was written');
  return { object: chosenObject, language: chosenLanguage as ClientLanguage };
}

interface ExampleDirectory {
  readonly name: string;
  readonly files: readonly GeneratedFile[];
  readonly hint: string;
  readonly ignored: string;
  readonly force: boolean;
}

/** Writes a Go server and its adapter. */
async function initDirectory({ name, files, hint, ignored, force }: ExampleDirectory): Promise<void> {
  await using _ = await lockProject();
  if (existsSync(name) && !force)
    throw new UsageError(`init: ${name}/ already exists; use --force to overwrite its files`);
  await writeFiles(files);
  await configureCopy({ system: `./${name}/store.mjs` }, force);
  await ignore([...results, ignored]);
  process.stdout.write(
    runnable(`${hint}\nNext: npx faultline test register --system ./${name}/store.mjs --nodes 3\n`),
  );
}

/** Scripts name a copied adapter with `--system`, and the configuration must not change their tests. */
async function configureCopy(store: GatedStore & { readonly system: string }, force: boolean): Promise<void> {
  if (!mayConfigureCopy(force)) return describeGate(store.system, undefined);
  const replaced = provisionalStore();
  // A workflow may rely on the file that this one replaces.
  const isFallback = replaced?.isFallback ?? true;
  await writeFiles([{ path: configPath, text: gateConfig({ ...store, isFallback }) }]);
  describeGate(store.system, replaced);
}

/** It has the fault `clock` unless this installation would reject it. Off Linux, the file itself leaves it out for local processes. */
function gateConfig(store: GatedStore): string {
  const isLocal = store.needsDocker !== true && process.platform === 'linux';
  const obstacle = isLocal ? whyNoLocalSkew() : faultlineClock.whyNotBuilt();
  return configFile(store, obstacle === undefined);
}

/** `replaced` is the store of the configuration that was overwritten. */
function describeGate(adapter: string, replaced: GatedStore | undefined): void {
  if (replaced !== undefined && replaced.system !== adapter)
    note(
      `${configPath} now gates ${adapter} instead of ${replaced.system ?? 'the built-in register'}; to update an earlier workflow, run init again with only --ci and --force`,
    );
  for (const warning of gateWarnings([adapter])) note(warning);
}

async function initGate(ci: CiServer, system: string | undefined, force: boolean): Promise<void> {
  await using _ = await lockProject();
  const project = inspectProject();
  // The workflow is for the project in this directory, not for one further up.
  const config = provisionalStore() === undefined ? configIn('.') : undefined;
  const configText = config === undefined ? undefined : await readFile(config, 'utf8');
  const lacksFuzzEntry = configText !== undefined && !/\bfuzz["']?\s*:/.test(configText);
  const store = await storeForWorkflow(system, config !== undefined);
  if (config === undefined) refuseOwnRegister(store);
  else if (system !== undefined) refuseUnnamedSystem(system, config);
  const needsDocker = store.needsDocker === true || /["']docker["']/.test(configText ?? '');
  const { path, text } = workflowFile(ci, { ...project, lacksFuzzEntry, needsDocker });
  if (existsSync(path) && !force) {
    process.stdout.write(text);
    throw new UsageError(
      `init: ${path} already exists; add the lines above to it, or use --force to overwrite it`,
    );
  }
  const files: GeneratedFile[] = [{ path, text }];
  if (config === undefined) files.push({ path: configPath, text: gateConfig(store) });
  await writeFiles(files);
  await ignore(['node_modules/', ...results]);
  if (!project.listsFaultline) adviseInstallation();
  if (config === undefined)
    process.stdout.write(`The gate tests ${store.system ?? "Faultline's built-in register"}\n`);
  // The warnings are for a user who gets the built-in register, or another system, without asking for it.
  if (system !== 'register')
    for (const warning of gateWarnings(system === undefined ? findAdapters() : [system])) note(warning);
  process.stdout.write(runnable('Next: npx faultline gate\n'));
}

async function writeFiles(files: readonly GeneratedFile[]): Promise<void> {
  for (const { path, text } of files) {
    await writeProjectFile(path, text);
    process.stdout.write(`Written: ${path}\n`);
  }
}

/** Appends the paths that `.gitignore` lacks, disregarding leading and trailing slashes. */
async function ignore(paths: readonly string[]): Promise<void> {
  const ignored = await readFile('.gitignore', 'utf8').catch(() => '');
  const there = new Set(ignored.split('\n').map((line) => line.trim().replaceAll(/^\/|\/$/g, '')));
  const missing = paths.filter((path) => !there.has(path.replace(/\/$/, '')));
  if (missing.length === 0) return;
  await appendFile('.gitignore', `${/[^\n]$/.test(ignored) ? '\n' : ''}${missing.join('\n')}\n`);
  process.stdout.write('Written: .gitignore\n');
}

function adviseInstallation(): void {
  note(
    `The workflow needs to know where to get Faultline. Either add its tarball to your project and commit the result, or set the CI variable ${packageVariable} to the URL of a tarball.`,
  );
}

function note(text: string): void {
  process.stderr.write(`${errorText(text)}\n`);
}

function copyableSystems(): readonly string[] {
  return systems.filter(({ file }) => file !== undefined).map(({ name }) => name);
}

function isCourseLab(name: string | undefined): name is CourseLab {
  return courseLabs.some((lab) => lab === name);
}

async function initSystem(name: string, force: boolean): Promise<void> {
  const entry = systems.find((system) => system.name === name);
  if (entry?.file === undefined)
    throw unknownName('init', name, [...copyableSystems(), goExample, ...courseLabs]);
  const { file, fileOptions = {}, nodes } = entry;
  const bundled = firstTestOf(entry);
  const size = nodes.max === 1 ? '--nodes 1 --nemesis kill' : '--nodes 3';
  const path = `${name}.mjs`;
  await using _ = await lockProject();
  if (existsSync(path) && !force)
    throw new UsageError(`init: ${path} already exists; use --force to overwrite it`);
  const source = asWritten(await readFile(scriptPath(file), 'utf8'));
  await writeFiles([{ path, text: withOptions(source, fileOptions) }]);
  await configureCopy({ system: `./${path}`, needsDocker: true, bundled }, force);
  process.stdout.write(
    runnable(`Next: npx faultline test ${bundled.workload} --system ./${path} --env docker ${size}\n`),
  );
}

/** Passes them in the first call of the default export. */
function withOptions(source: string, options: object): string {
  if (Object.keys(options).length === 0) return source;
  return source.replace(/(?<=^export default [^(]*\()(?=\))/m, inspect(options));
}

/** Restores the indentation and the blank lines that the compiler changed. */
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
  return /^(?:}|export default .*;$)/.test(before) || line.startsWith('export ') || isComment.test(line);
}
