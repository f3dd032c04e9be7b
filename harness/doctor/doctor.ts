// `faultline doctor`: which faults work in each environment on this machine, and how to get the others.

import type { Engine } from '../../docker/engine/engine.ts';
import type { EnvironmentProvider } from '../core/environment.ts';
import { traitsOf } from '../core/environment-traits.ts';
import { type DoctorCheck, finding } from './doctor-check.ts';
import { capabilityFixes, engineFindings, openEngine } from './engine-checks.ts';
import { type Abilities, type Ruling, tryEnvironment } from './environment-trial.ts';
import {
  assumedTrial,
  type FaultNeeds,
  type FaultRow,
  faultTable,
  needsOf,
} from './faults-by-environment.ts';
import { checkMachine, readMachine } from './machine-checks.ts';
import { simulatorFinding } from './simulator-check.ts';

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
  /** Returns the base image if the engine lacks it and the user does not agree to pull it. */
  readonly declinedPull: (engine: Engine) => Promise<string | undefined>;
  /** The results directory. */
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
  let missingImage: string | undefined;
  for (const provider of environments.toSorted((a) => (a.name === 'docker' ? 1 : 0))) {
    signal.throwIfAborted();
    const { name } = provider;
    const engine = name === 'docker' ? await opening : undefined;
    if (typeof engine === 'object') missingImage = await options.declinedPull(engine);
    const reason =
      typeof engine === 'object' ? missingImage && `not tested without the image ${missingImage}` : engine;
    if (reason !== undefined) {
      const ruling: Ruling = {
        verdict: 'not here',
        reason,
        ...(typeof engine === 'object' && { isUntested: true }),
      };
      trials.set(name, new Map([['basics', ruling], ...needs.map((need) => [need, ruling] as const)]));
    } else if (name === 'local' || name === 'docker') {
      note(`testing --env ${name} with two nodes`);
      trials.set(name, await tryEnvironment(provider, needs, { signal, note }));
    } else {
      trials.set(name, assumedTrial(provider, needs));
    }
  }
  signal.throwIfAborted();
  const engine = await opening;
  const simulator = await simulatorFinding();
  const rows = faultTable(faults, trials);
  return {
    sections: [
      { title: 'This machine', findings: machine },
      ...[...trials].map(([name, trial]) => ({
        title: `Environment ${name}`,
        findings: [
          ...(name === 'docker' ? engineFindings(engine) : []),
          ...(name === 'docker' && missingImage !== undefined ? [imageFinding(missingImage)] : []),
          ...(name === 'docker' && (typeof engine === 'string' || missingImage !== undefined)
            ? []
            : trialFindings(name, trial)),
          ...(traitsOf(name).hasVirtualTime ? [simulator] : []),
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

function imageFinding(image: string): DoctorCheck {
  return finding('base image', 'testing which faults work in Docker', {
    state: 'missing',
    seen: `${image} was not pulled`,
    fix: 'to pull it, run: faultline doctor --yes',
  });
}

/** Whether a basic cluster works and, for Docker, each missing capability with its fix. */
function trialFindings(name: string, trial: Abilities): readonly DoctorCheck[] {
  return [...trial].flatMap(([capability, ruling]): DoctorCheck[] => {
    const works = ruling.verdict === 'works';
    if (capability === 'basics') {
      const wasTried = name === 'local' || name === 'docker';
      const seen = wasTried
        ? 'start, partition, heal, pause, kill and restart work'
        : 'not tested; it has no prerequisites';
      const localFix = 'it needs Linux or macOS, free ports, and permission to start processes';
      const result = works
        ? ({ state: 'ok', seen } as const)
        : ({
            state: 'missing',
            fix: name === 'docker' ? (capabilityFixes.basics ?? '') : localFix,
            seen: ruling.reason,
          } as const);
      return [finding(wasTried ? 'a cluster of two' : 'built-in register', 'every test', result)];
    }
    const fix = capabilityFixes[capability];
    if (name !== 'docker' || works || fix === undefined || trial.get('basics')?.verdict !== 'works')
      return [];
    return [
      finding(capability, 'some faults; see the table below', {
        state: 'degraded',
        seen: ruling.reason,
        fix,
      }),
    ];
  });
}
