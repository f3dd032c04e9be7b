// The examples of each help page, and the flags that `--help` shows. `--help-all` shows the rest.

export type Example = readonly [comment: string, command: string];

interface HelpPage {
  readonly examples: readonly Example[];
  /** In the order shown. Absent: the command has so few flags that all are shown. */
  readonly commonFlags?: readonly string[];
}

/** The commands that most people need. */
export const mainCommands = [
  'init',
  'test',
  'why',
  'keep',
  'open',
  'fuzz',
  'gate',
  'check',
  'list',
  'doctor',
] as const;

const projectTest: Example = ['Run the test of this project', 'faultline test'];

export const firstExamples: readonly Example[] = [
  ['Write an example node, its adapter and a configuration file', 'faultline init'],
  projectTest,
  ['Find the cause of a violation', 'faultline why'],
  ['Run all tests and fuzzing, for one verdict', 'faultline gate'],
  ['Test the built-in Raft register for 30 seconds', 'faultline test register'],
  ['Check a history from Jepsen or another tool', 'faultline check history.edn --model cas-register'],
];

const recheckFlags = ['out', 'model', 'consistency', 'time-budget'];

export const helpPages: Readonly<Record<string, HelpPage>> = {
  test: {
    examples: [
      projectTest,
      [
        'Partition and kill nodes of the built-in Raft register for a minute',
        'faultline test register --nemesis partition,kill --time-limit 60',
      ],
      ['Test your own system through its adapter', 'faultline test register --system ./store.mjs --nodes 3'],
      ['Test etcd in Docker', 'faultline test register --system etcd --env docker --nemesis partition'],
      [
        'Find an injected bug in a deterministic simulation',
        'faultline test register --env sim --mutant stale-read --nemesis partition --seed 3',
      ],
    ],
    commonFlags: [
      'nemesis',
      'time-limit',
      'system',
      'env',
      'nodes',
      'rate',
      'concurrency',
      'bin',
      'seed',
      'repeat',
      'config',
      'json',
    ],
  },
  gate: {
    examples: [
      ['Run the saved findings, and the tests and fuzzing of the configuration file', 'faultline gate'],
      ['Fuzz your own system, without a configuration file', 'faultline gate --system ./store.mjs --fuzz 5m'],
      ['List the tests of one of two CI machines', 'faultline gate --shard 1/2 --dry-run'],
    ],
    commonFlags: [
      'nemesis',
      'time-limit',
      'fuzz',
      'seeds',
      'system',
      'env',
      'config',
      'budget',
      'jobs',
      'shard',
      'resume',
      'dry-run',
    ],
  },
  merge: {
    examples: [['Combine the results of two shards into one verdict', 'faultline merge shard-1 shard-2']],
  },
  scorecard: {
    examples: [
      ['Measure the built-in register, with fewer experiments', 'faultline scorecard --short'],
      ['Measure another system', 'faultline scorecard --system primary-backup --short'],
      ['Compare their latest scorecards', 'faultline scorecard compare register primary-backup'],
    ],
    commonFlags: ['system', 'env', 'nodes', 'short', 'resume', 'json'],
  },
  init: {
    examples: [
      ['Write an example node, its adapter and a configuration file', 'faultline init'],
      ['Start with a queue and a Python client', 'faultline init --object queue --language python'],
      ['Add a GitHub Actions workflow to an existing project', 'faultline init --ci github'],
      ['Copy the adapter of a bundled system, to modify it', 'faultline init zookeeper'],
    ],
  },
  runs: {
    examples: [
      ['List recent runs', 'faultline runs'],
      ['List the five latest invalid runs as JSON', 'faultline runs --verdict invalid --limit 5 --json'],
    ],
  },
  open: {
    examples: [
      ['Open the report of the latest run', 'faultline open'],
      ['Open the report of the latest gate', 'faultline open faultline-runs/gate/latest'],
    ],
  },
  explain: {
    examples: [
      ['Explain the latest run', 'faultline explain'],
      ['Explain a history file', 'faultline explain history.edn --model cas-register'],
    ],
    commonFlags: recheckFlags,
  },
  why: {
    examples: [
      ['Minimize the violation of the latest run', 'faultline why'],
      ['Stop after two minutes', 'faultline why --time-budget 2m'],
    ],
  },
  keep: { examples: [['Save the violation of the latest run', 'faultline keep --name stale-read']] },
  serve: { examples: [['Browse runs at http://127.0.0.1:7700/', 'faultline serve']] },
  report: {
    examples: [
      ['Regenerate the reports of the latest run', 'faultline report'],
      ['Give the checker more time', 'faultline report --time-budget 30m'],
    ],
    commonFlags: recheckFlags,
  },
  check: {
    examples: [
      ['Check a Jepsen history for linearizability', 'faultline check history.edn --model cas-register'],
      [
        'Check transactions at an isolation level, and write a report',
        'faultline check txns.jsonl --consistency snapshot-isolation --report report.html',
      ],
      [
        'Check the latest run again, with more time',
        'faultline check faultline-runs/latest --time-budget 30m',
      ],
    ],
    commonFlags: ['model', 'workload', 'consistency', 'initial', 'report', 'time-budget', 'json'],
  },
  convert: {
    examples: [
      ['Convert a Jepsen history to JSON lines', 'faultline convert history.edn history.jsonl'],
      ['Print the latest run as EDN', 'faultline convert faultline-runs/latest/history.jsonl - --to edn'],
    ],
  },
  fuzz: {
    examples: [
      ['Fuzz your own system for 10 minutes', 'faultline fuzz --system ./store.mjs --for 10m'],
      ['Fuzz it in real time, on any platform', 'faultline fuzz --system ./store.mjs --env local --for 10m'],
      ['Find an injected bug in the built-in register', 'faultline fuzz --mutant dirty-read --until-failure'],
    ],
    commonFlags: [
      'nemesis',
      'for',
      'system',
      'env',
      'workload',
      'seeds',
      'until-failure',
      'mutant',
      'config',
      'jobs',
    ],
  },
  replay: {
    examples: [['Replay the latest run, if it was simulated', 'faultline replay faultline-runs/latest']],
  },
  demo: {
    examples: [
      ['List the demos', 'faultline demo'],
      ['Show how clock skew breaks lease reads', 'faultline demo lease-and-clock'],
    ],
  },
  cluster: {
    examples: [
      ['Start three nodes of the built-in register', 'faultline cluster up'],
      ['Or start your own store', 'faultline cluster up --system ./store.mjs'],
      ['In another terminal, isolate the leader', 'faultline cluster cut leader'],
      ['Write 1 to the key x through n2', 'faultline cluster write n2 x 1'],
      ['Show roles, terms and log positions', 'faultline cluster status'],
      ['Check the session, and print it as a scenario', 'faultline cluster down'],
    ],
  },
  inject: {
    examples: [
      [
        'Isolate a service of the Compose project in this directory',
        'faultline inject partition db1 --for 30s',
      ],
      [
        'Show what a kill would change',
        'faultline inject kill db1 --env containers --nodes db1,db2 --dry-run',
      ],
    ],
    commonFlags: ['for', 'env', 'nodes', 'project', 'yes', 'dry-run'],
  },
  heal: {
    examples: [
      ['Heal all containers on this Docker engine', 'faultline heal'],
      [
        'Show what would be healed in one Compose project',
        'faultline heal --env compose --project shop --dry-run',
      ],
    ],
    commonFlags: ['env', 'nodes', 'project', 'dry-run'],
  },
  doctor: {
    examples: [
      ['Show which faults work on this machine', 'faultline doctor'],
      [
        'Show which faults work in a running Compose project',
        'faultline doctor --env compose --project shop',
      ],
    ],
    commonFlags: ['env', 'nodes', 'project', 'yes', 'json'],
  },
  clean: {
    examples: [
      ['Remove what killed runs left behind', 'faultline clean'],
      ['Also remove clusters that --keep left running', 'faultline clean --kept'],
    ],
  },
  list: {
    examples: [
      ['List the values of --nemesis', 'faultline list faults'],
      ['List everything', 'faultline list all'],
    ],
  },
  completion: {
    examples: [['Print the script; its first lines say how to install it', 'faultline completion']],
  },
};
