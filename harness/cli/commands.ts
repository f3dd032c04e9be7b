// Every command: its line in the help, what it takes, and its program, which is loaded when it runs.

import { ciServers } from '../campaigns/gate/ci-files.ts';
import { choice, type Flags, list, text, toggle, type ValuesOf } from '../plan/flag.ts';
import type { Syntax } from '../plan/parse-args.ts';
import { runningOptions, testOptions, testSyntax } from '../plan/test-options.ts';
import { type ClientLanguage, clientPrograms } from '../templates/clients.ts';
import { type FirstObjectName, firstObjects } from '../templates/objects.ts';
import { checkSyntax, convertSyntax } from './arguments/check-arguments.ts';
import { clusterSyntax } from './arguments/cluster-arguments.ts';
import { fuzzSyntax, replaySyntax, shrinkSyntax } from './arguments/fuzz-arguments.ts';
import { gateSyntax } from './arguments/gate-arguments.ts';
import { injectSyntax } from './arguments/inject-arguments.ts';
import * as ofRuns from './arguments/run-arguments.ts';
import { scorecardSyntax } from './arguments/scorecard-arguments.ts';

interface Described<Places extends Flags = Flags, Options extends Flags = Flags>
  extends Syntax<Places, Options> {
  readonly about: string;
  /** By the titles of the help. */
  readonly groups?: Readonly<Record<string, Flags>>;
}

export interface Command extends Described {
  /** `words` is the whole command line. Resolves to the exit code. */
  readonly run: (args: never, words: readonly string[]) => Promise<number> | number;
}

function command<Places extends Flags, Options extends Flags>(
  syntax: Described<Places, Options>,
  run: (args: ValuesOf<Places & Options>, words: readonly string[]) => Promise<number> | number,
): Command {
  return { ...syntax, run };
}

const mergeSyntax = {
  name: 'merge',
  about: 'join the results of the shards of a gate or of a fuzz campaign',
  places: {
    folders: list(
      'folders of gates, or folders that contain them; or files with the output of "faultline fuzz --json"',
      'the folders of the gates are missing',
    ),
  },
  flags: { out: testOptions.out },
};

export const initSyntax = {
  name: 'init',
  about: 'write the files of a first test: for a new store, for a CI server, or a copy of those of a system',
  places: {
    name: text(
      'a system whose file is copied, to change it; hashicorp-raft for a server in Go; or a lab of MIT: mit-raft, mit-kvraft, mit-shardkv',
    ),
  },
  flags: {
    ci: choice('the CI server', ciServers),
    system: text('file that describes your store'),
    object: choice('what a new store keeps', Object.keys(firstObjects) as FirstObjectName[]),
    language: choice('the language of its clients', Object.keys(clientPrograms) as ClientLanguage[]),
    force: toggle('replace existing files'),
  },
};

const demoSyntax = {
  name: 'demo',
  about: 'show a consensus problem step by step in a simulated cluster; without a name, list the demos',
  places: { name: text('name of the demo') },
  flags: {},
};

export const healSyntax = {
  name: 'heal',
  about: 'undo every fault in running clusters, also of tests that still run',
  places: {},
  flags: {
    ...runningOptions,
    out: testOptions.out,
    env: choice(
      'heal one cluster only, such as --env compose --project NAME, or --env ssh --nodes HOST,HOST',
      ['compose', 'containers', 'ssh', 'kubernetes'],
    ),
    'dry-run': toggle('print what would be undone, and change nothing'),
  },
};

const doctorSyntax = {
  name: 'doctor',
  about: 'check what can run on this machine, and how to get the rest',
  places: {},
  flags: {
    ...runningOptions,
    json: toggle('print the results as one JSON object'),
    out: testOptions.out,
    env: text('check a running cluster instead: compose, containers, ssh, kubernetes'),
  },
};

const cleanSyntax = {
  name: 'clean',
  about: 'clean up after crashed runs',
  places: {},
  flags: {
    out: testOptions.out,
    kept: toggle('also remove clusters that --keep left running'),
    images: toggle('also remove the Docker images that Faultline built'),
  },
};

/** What `faultline list` can list. */
const listNames = ['workloads', 'systems', 'faults', 'environments', 'models', 'mutants'] as const;
export type ListName = (typeof listNames)[number];

const listSyntax = {
  name: 'list',
  about: 'list workloads, systems, faults, environments, models or mutants',
  places: {
    what: choice('names to list [workloads, systems, faults and environments]', [
      ...listNames,
      'all',
    ] as const),
  },
  flags: {},
};

const completionSyntax = {
  name: 'completion',
  about: 'print a script that completes commands in bash and zsh',
  places: { shell: choice('both get the same script', ['bash', 'zsh']) },
  flags: {},
};

/** By the titles of the help. */
export const commandGroups: Readonly<Record<string, readonly Command[]>> = {
  Test: [
    command(testSyntax, async (args, argv) => {
      const { resolveNamedTest } = await import('./arguments/named-test.ts');
      return (await import('./test-command.ts')).testCommand(await resolveNamedTest(args, argv));
    }),
    command(gateSyntax, async (args) => (await import('./gate-command.ts')).gateCommand(args)),
    command(mergeSyntax, async ({ folders, out }) =>
      (await import('./merge-command.ts')).mergeCommand(folders, out),
    ),
    command(scorecardSyntax, async (args) => (await import('./scorecard-command.ts')).scorecardCommand(args)),
    command(initSyntax, async (args) => (await import('./init-command.ts')).initCommand(args)),
  ],
  'Look at runs': [
    command(ofRuns.runsSyntax, async (args) => (await import('./runs-command.ts')).runsCommand(args)),
    command(ofRuns.openSyntax, async (args) => (await import('./open-command.ts')).openCommand(args)),
    command(ofRuns.explainSyntax, async (args) =>
      (await import('./explain-command.ts')).explainCommand(args),
    ),
    command(ofRuns.whySyntax, async (args) => (await import('./why-command.ts')).whyCommand(args)),
    command(ofRuns.keepSyntax, async (args) => (await import('./keep-command.ts')).keepCommand(args)),
    command(ofRuns.serveSyntax, async (args) => (await import('./serve-command.ts')).serveCommand(args)),
    command(ofRuns.reportSyntax, async (args) => (await import('./report-command.ts')).reportCommand(args)),
  ],
  'Recorded histories': [
    command(checkSyntax, async (args) => (await import('./check-command.ts')).checkCommand(args)),
    command(convertSyntax, async (args) => (await import('./convert-command.ts')).convertCommand(args)),
  ],
  Simulator: [
    command(fuzzSyntax, async (args) => (await import('./fuzz-command.ts')).fuzzCommand(args)),
    command(replaySyntax, async (args) => (await import('./replay-command.ts')).replayCommand(args)),
    command(shrinkSyntax, async (args) => (await import('./shrink-command.ts')).shrinkCommand(args)),
    command(demoSyntax, async ({ name }) => (await import('./demo-command.ts')).demoCommand(name)),
  ],
  'Clusters by hand': [
    command(clusterSyntax, async (args) =>
      (await import('./cluster/cluster-command.ts')).clusterCommand(args),
    ),
    command(injectSyntax, async (args) => (await import('./inject-command.ts')).injectCommand(args)),
    command(healSyntax, async (args) => (await import('./heal-command.ts')).healCommand(args)),
  ],
  'This machine': [
    command(doctorSyntax, async ({ env, ...args }) =>
      env === undefined
        ? (await import('./doctor-command.ts')).doctorCommand(args)
        : (await import('./doctor-cluster-command.ts')).doctorOfRunning({ ...args, env }),
    ),
    command(cleanSyntax, async (args) => (await import('./clean-command.ts')).cleanCommand(args)),
    command(listSyntax, async ({ what }) => (await import('./list-command.ts')).listCommand(what)),
    command(completionSyntax, async () =>
      (await import('./completion-command.ts')).completionCommand(commands),
    ),
  ],
};

export const commands = Object.values(commandGroups).flat();

export const commandNames: readonly string[] = commands.map(({ name }) => name);
