// Strong versus weak consistency: checks that the system is linearizable, and repeats the runs with weaker variants to show
// what they give up and gain.

import { plural } from '../../../../checkers/plural.ts';
import { simEnvironment } from '../../../../cluster/built-in/simulator/simulated-environment.ts';
import { systemNamed } from '../../../../cluster/systems/registry.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import { roundsOf } from '../fault-rounds.ts';
import { medianOf, valueText } from '../measured-values.ts';
import type { Assessment, Experiment, ExperimentResult, Guarantee, Setting } from '../scorecard.ts';
import { sideBySide } from '../side-by-side-system.ts';
import { assessIfSafe } from './conclusions.ts';
import { safetyUnder } from './safety.ts';

/**
 * Each system's weaker variants: reads served from local state, and replication without consensus.
 */
const weakerVariants: Readonly<Record<string, readonly string[]>> = {
  register: ['register-stale', 'primary-backup'],
  etcd: ['etcd-serializable'],
};
const groupSize = 3;
const shortRound = { faultMs: 4_000, healthyMs: 3_000 };

export const reads: Guarantee = {
  name: 'reads',
  title: 'Linearizable unless weaker consistency is requested',
  leftOut: () => 'repeated partitions of strong and weak variants',
  experiments: (isShort, setting) => {
    const { system } = setting;
    const others = weakerVariants[system] ?? [];
    const cuts = ['leader', 'random-halves', 'leader'];
    return [
      isShort
        ? safetyUnder(['partition'], setting)
        : {
            name: 'reads-usual',
            config: { nemesis: ['partition'] },
            rounds: () => roundsOf('partition', cuts, shortRound),
          },
      ...others.map((other) => ({
        name: `reads-${other}`,
        config: { system: other, workload: 'set', nemesis: ['partition', 'kill'] },
        rounds: () => [
          ...roundsOf('partition', cuts.slice(1, isShort ? 2 : 3), shortRound),
          ...roundsOf('kill', ['primaries'], shortRound),
        ],
      })),
      ...(others.length === 0 ? [] : [throughputExperiment([system, ...others], setting)]),
    ];
  },
  assess: assessReads,
};

/** Runs all variants at the same time, each on its own nodes. */
function throughputExperiment(names: readonly string[], { system, environment, seed }: Setting): Experiment {
  const systems = names.flatMap((name) => systemNamed(name)?.make({}) ?? []);
  const phase = { label: 'at the same time', ms: 500, clients: groupSize * names.length };
  return {
    name: 'reads-speed',
    config: {
      system: sideBySide(systems, groupSize),
      nodes: phase.clients,
      ...(system === 'register' && traitsOf(environment).hasVirtualTime
        ? { environment: simEnvironment({ seed }) }
        : {}),
    },
    load: () => ({ phases: Array.from({ length: 10 }, () => phase), groupSize }),
  };
}

function assessReads([first, ...others]: readonly ExperimentResult[]): Assessment {
  const assessment = assessIfSafe(first === undefined ? [] : [first]);
  if (assessment.standing === 'not-shown') return assessment;
  const loads = others.flatMap(({ conclusion, loads: all = [] }) => (hasVerdict(conclusion) ? all : []));
  const weak = others.filter(({ name }) => name !== 'reads-speed');
  const rates = (group: number) =>
    loads.filter((load) => load.group === group).map(({ perSecond }) => perSecond);
  const strong = rates(0);
  const gains = (i: number) => rates(i + 1).map((rate, phase) => rate / (strong[phase] ?? NaN));
  const sentences = weak.map((result, i) => {
    const [variantRate, defaultRate] = [medianOf(rates(i + 1)), medianOf(strong)];
    const [variantText, defaultText] = [variantRate, defaultRate].map((rate) =>
      valueText(rate, 'per second'),
    );
    const gain =
      loads.length === 0
        ? []
        : [
            `Its throughput in the same run was ${(variantRate / defaultRate).toFixed(2)} times the default (${variantText} vs. ${defaultText})`,
          ];
    return `${nameOf(result)}: ${[consistencyText(result), ...gain].join(' ').replace(/\.$/, '')}`;
  });
  return {
    standing: 'held',
    sentence: ['linearizable under partitions', ...sentences].join('. '),
    ...(loads.length === 0
      ? {}
      : {
          plot: {
            title: 'Throughput relative to the default mode, measured concurrently with one client per node',
            unit: 'ratio',
            groups: weak.map((result, i) => ({ label: nameOf(result), values: gains(i) })),
          },
        }),
  };
}

/** Weaker variants may have violations. */
function hasVerdict(conclusion: ExperimentResult['conclusion']): boolean {
  return conclusion === 'valid' || conclusion === 'violation';
}

function nameOf({ name }: ExperimentResult): string {
  return name.replace('reads-', '');
}

function consistencyText({ conclusion, sentence, consistency, elements }: ExperimentResult): string {
  if (!hasVerdict(conclusion)) return `unknown: ${sentence}.`;
  const lost =
    elements === undefined
      ? ''
      : ` ${elements.lost} of ${plural(elements.acknowledged, 'write')} missing at the end.`;
  return `${consistency ?? 'No difference was seen.'}${lost}`;
}
