// `faultline doctor`: which faults work in each environment on this machine, and how to get the others.

import type { EnvironmentProvider } from '../core/environment.ts';
import { type DoctorCheck, finding } from './doctor-check.ts';
import { capabilityFixes, engineFindings, openEngine, splitAdvice } from './engine-checks.ts';
import { type Abilities, type Ruling, tryEnvironment } from './environment-trial.ts';
import {
  assumedTrial,
  type FaultNeeds,
  type FaultRow,
  faultTable,
  needsOf,
} from './faults-by-environment.ts';
import { checkMachine, readMachine } from './machine-checks.ts';

export interface Diagnosis {
  readonly sections: readonly { readonly title: string; readonly findings: readonly DoctorCheck[] }[];
  readonly environments: readonly string[];
  readonly faults: readonly FaultRow[];
  /** Whether a run with the default options is possible here. */
  readonly defaultJobWorks: boolean;
}

export interface DoctorOptions {
  /** `local` and `docker` are tried. The others are assumed to work. */
  readonly environments: readonly EnvironmentProvider[];
  readonly faults: readonly FaultNeeds[];
  readonly defaults: { readonly environment: string; readonly faults: readonly string[] };
  /** The folder of runs. */
  readonly directory: string;
  readonly signal: AbortSignal;
  readonly note: (text: string) => void;
}

/** Rejects only when interrupted, after everything was removed. */
export async function examine(options: DoctorOptions): Promise<Diagnosis> {
  const { environments, faults, defaults, directory, signal, note } = options;
  const needs = needsOf(faults);
  // A slow or missing engine answers while the other environments are tried.
  const opening = openEngine();
  const machine = checkMachine(await readMachine(directory));
  const trials = new Map<string, Abilities>();
  for (const provider of environments.toSorted((a) => (a.name === 'docker' ? 1 : 0))) {
    signal.throwIfAborted();
    const { name } = provider;
    const engine = name === 'docker' ? await opening : undefined;
    if (typeof engine === 'string') {
      const ruling: Ruling = { verdict: 'not here', reason: engine };
      trials.set(name, new Map([['basics', ruling], ...needs.map((need) => [need, ruling] as const)]));
    } else if (name === 'local' || name === 'docker') {
      note(`trying the environment ${name} with two nodes`);
      trials.set(name, await tryEnvironment(provider, needs, { signal, note }));
    } else {
      trials.set(name, assumedTrial(provider, needs));
    }
  }
  signal.throwIfAborted();
  const engine = await opening;
  const rows = faultTable(faults, trials);
  return {
    sections: [
      { title: 'This machine', findings: machine },
      ...[...trials].map(([name, trial]) => ({
        title: `Environment ${name}`,
        findings: [
          ...(name === 'docker' ? engineFindings(engine) : []),
          ...(name === 'docker' && typeof engine === 'string' ? [] : trialFindings(name, trial)),
        ],
      })),
    ],
    environments: environments.map(({ name }) => name),
    faults: rows,
    defaultJobWorks:
      machine.every(({ state }) => state !== 'missing') &&
      trials.get(defaults.environment)?.get('basics')?.verdict === 'works' &&
      rows
        .filter(({ fault }) => defaults.faults.includes(fault))
        .every(({ rulings }) => rulings[defaults.environment]?.verdict === 'works'),
  };
}

/** The basics, and for Docker each missing capability with the way to get it. */
function trialFindings(name: string, trial: Abilities): readonly DoctorCheck[] {
  return [...trial].flatMap(([capability, ruling]): DoctorCheck[] => {
    const works = ruling.verdict === 'works';
    if (capability === 'basics') {
      const wasTried = name === 'local' || name === 'docker';
      const seen = wasTried
        ? 'started, cut, healed, paused, killed, restarted'
        : 'not tried: it needs nothing';
      const localFix = 'it needs Linux or macOS, free ports, and permission to start processes';
      const result = works
        ? ({ state: 'ok', seen } as const)
        : ({
            state: 'missing',
            fix: name === 'docker' ? (capabilityFixes.basics ?? '') : localFix,
            ...splitAdvice(ruling.reason),
          } as const);
      return [finding('a cluster of two', 'programs, signals, and links that can be cut and healed', result)];
    }
    const fix = capabilityFixes[capability];
    if (name !== 'docker' || works || fix === undefined || trial.get('basics')?.verdict !== 'works')
      return [];
    return [finding(capability, 'faults that need it', { state: 'degraded', seen: ruling.reason, fix })];
  });
}
