// Every command: its summary, its arguments, and its implementation, which is loaded on demand.

import { choice, type Flags, list, showingDefault, text, toggle, type ValuesOf } from '../plan/flags/flag.ts';
import type { Syntax } from '../plan/flags/parse-args.ts';
import { runningOptions, testOptions, testSyntax } from '../plan/flags/test-options.ts';
import { ciServers } from '../templates/ci-files.ts';
import { type ClientLanguage, clientProcesses } from '../templates/clients.ts';
import { firstTests } from '../templates/objects.ts';
import { checkSyntax, convertSyntax } from './arguments/check-arguments.ts';
import { clusterSyntax } from './arguments/cluster-arguments.ts';
import { fuzzSyntax, replaySyntax } from './arguments/fuzz-arguments.ts';
import { gateSyntax } from './arguments/gate-arguments.ts';
import { injectSyntax } from './arguments/inject-arguments.ts';
import * as results from './arguments/run-arguments.ts';
import { scorecardSyntax } from './arguments/scorecard-arguments.ts';

interface Described<Positionals extends Flags = Flags, Options extends Flags = Flags>
  extends Syntax<Positionals, Options> {
  readonly about: string;
  /** Keyed by the section titles of the help. */
  readonly groups?: Readonly<Record<string, Flags>>;
}

export interface Command extends Described {
  /** `argv` is the whole command line. Resolves to the exit code. */
  readonly run: (args: never, argv: readonly string[]) => Promise<number> | number;
}

function command<Positionals extends Flags, Options extends Flags>(
  syntax: Described<Positionals, Options>,
  run: (args: ValuesOf<Positionals & Options>, argv: readonly string[]) => Promise<number> | number,
): Command {
  return { ...syntax, run };
}

const mergeSyntax = {
  name: 'merge',
  about: 'combine the shards of a gate or a fuzz campaign',
  positionals: {
    paths: list(
      'gate or campaign directories or their parents, or files with the output of "faultline fuzz --json"',
      'the directories to merge are missing',
    ),
  },
  flags: { out: testOptions.out },
};

export const initSyntax = {
  name: 'init',
  about: 'write an adapter and a first test for your system',
  positionals: {
    name: text(
      'start from the adapter of a bundled system, from hashicorp-raft (a Go server), or from an MIT 6.5840 lab: mit-raft, mit-kvraft, mit-shardkv',
    ),
  },
  flags: {
    object: showingDefault(
      choice('data type to test, or actions for your own assertions', firstTests),
      'register',
    ),
    language: showingDefault(
      choice('client language', Object.keys(clientProcesses) as ClientLanguage[]),
      'javascript',
    ),
    image: {
      ...text('write the adapter for this container image, such as my-store:1.4'),
      placeholder: 'IMAGE',
    },
    ci: choice(
      'write a CI workflow (and no adapter, unless --object, --language or --image is given)',
      ciServers,
    ),
    system: {
      ...text('with --ci: an existing adapter or a bundled system for the workflow to test'),
      placeholder: 'SYSTEM',
    },
    force: toggle('overwrite existing files'),
  },
};

const demoSyntax = {
  name: 'demo',
  about: 'walk through a consensus bug in a simulated cluster',
  positionals: { name: text('the demo to show; omit it to list all') },
  flags: {},
};

export const healSyntax = {
  name: 'heal',
  about: 'heal all faults in running clusters, even during a test',
  positionals: {},
  flags: {
    ...runningOptions,
    out: testOptions.out,
    env: choice('heal only one cluster, of this kind', ['compose', 'containers', 'ssh', 'kubernetes']),
    'dry-run': toggle('show what would be healed, without changing anything'),
  },
};

export const doctorSyntax = {
  name: 'doctor',
  about: 'show which environments and faults work on this machine',
  positionals: {},
  flags: {
    ...runningOptions,
    yes: toggle('pull the base image without asking, if Docker does not have it'),
    json: toggle('print the results as one JSON object'),
    out: testOptions.out,
    env: text('check a running cluster instead: compose, containers, ssh or kubernetes'),
  },
};

const cleanSyntax = {
  name: 'clean',
  about: 'clean up after killed runs',
  positionals: {},
  flags: {
    out: testOptions.out,
    kept: toggle('also remove clusters that --keep left running'),
    images: toggle('also remove the Docker images that Faultline built'),
  },
};

/** What `faultline list` can list. */
const listNames = [
  'workloads',
  'scenarios',
  'systems',
  'faults',
  'environments',
  'models',
  'mutants',
] as const;
export type ListName = (typeof listNames)[number];

const listSyntax = {
  name: 'list',
  about: 'list the workloads, systems, faults and other names to choose from',
  positionals: {
    what: choice('what to list', [...listNames, 'excuses', 'all'] as const),
  },
  flags: {},
};

const completionSyntax = {
  name: 'completion',
  about: 'print a shell completion script for bash and zsh',
  positionals: { shell: choice('optional; one script serves both shells', ['bash', 'zsh']) },
  flags: {},
};

/** Keyed by the section titles of the help. */
export const commandGroups: Readonly<Record<string, readonly Command[]>> = {
  Testing: [
    command(testSyntax, async (args, argv) => {
      const { resolveNamedTest } = await import('./arguments/named-test.ts');
      return (await import('./test-command.ts')).testCommand(await resolveNamedTest(args, argv));
    }),
    command(fuzzSyntax, async (args) => (await import('./fuzz-command.ts')).fuzzCommand(args)),
    command(gateSyntax, async (args) => (await import('./gate-command.ts')).gateCommand(args)),
    command(mergeSyntax, async ({ paths, out }) =>
      (await import('./merge-command.ts')).mergeCommand(paths, out),
    ),
    command(scorecardSyntax, async (args) => (await import('./scorecard-command.ts')).scorecardCommand(args)),
    command(initSyntax, async (args) => (await import('./init-command.ts')).initCommand(args)),
  ],
  Results: [
    command(results.runsSyntax, async (args) => (await import('./runs-command.ts')).runsCommand(args)),
    command(results.openSyntax, async (args) => (await import('./open-command.ts')).openCommand(args)),
    command(results.explainSyntax, async (args) =>
      (await import('./explain-command.ts')).explainCommand(args),
    ),
    command(results.whySyntax, async (args) => (await import('./why-command.ts')).whyCommand(args)),
    command(results.keepSyntax, async (args) => (await import('./keep-command.ts')).keepCommand(args)),
    command(results.serveSyntax, async (args) => (await import('./serve-command.ts')).serveCommand(args)),
    command(results.reportSyntax, async (args) => (await import('./report-command.ts')).reportCommand(args)),
  ],
  Histories: [
    command(checkSyntax, async (args) => (await import('./check-command.ts')).checkCommand(args)),
    command(convertSyntax, async (args) => (await import('./convert-command.ts')).convertCommand(args)),
  ],
  Simulation: [
    command(replaySyntax, async (args) => (await import('./replay-command.ts')).replayCommand(args)),
    command(demoSyntax, async ({ name }) => (await import('./demo-command.ts')).demoCommand(name)),
  ],
  'Manual faults': [
    command(clusterSyntax, async (args) =>
      (await import('./cluster/cluster-command.ts')).clusterCommand(args),
    ),
    command(injectSyntax, async (args) => (await import('./inject-command.ts')).injectCommand(args)),
    command(healSyntax, async (args) => (await import('./heal-command.ts')).healCommand(args)),
  ],
  Setup: [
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
