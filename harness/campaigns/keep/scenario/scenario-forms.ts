// The forms of a finding that are scenarios: those made from a run's steps, or the scenario that the run had.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, extname, relative, resolve } from 'node:path';
import { classicScenarioPath } from '../../../../workloads/classic-scenarios.ts';
import { defined } from '../../../core/defined.ts';
import { UsageError } from '../../../core/errors.ts';
import { type SavedConfig, without } from '../../../plan/config/saved-config.ts';
import { configOfFinding, memberLines } from '../../../plan/faults/saved-finding.ts';
import { toCommand } from '../../../plan/flags/config-command.ts';
import { scenarioFindingFormat, withFinding } from '../../gate/findings/scenario-finding.ts';
import { systemFromHere } from '../../gate/system-from-here.ts';
import type { FindingForm, Tries } from '../finding-form.ts';
import type { FindingToKeep } from '../finding-to-keep.ts';
import { scriptsOfRun } from './run-scripts.ts';
import { scenarioSource } from './scenario-source.ts';
import type { Script } from './step.ts';

/** Beyond its sleeps, a script gets this time in all, and this time for the waits of each round. */
const spareMs = { total: 120_000, perRound: 10_000 };

/** A relative path in an import, a URL, or the option `workload`. */
const relativePath = /(?<=\b(?:from|import|URL|workload['"]?:)\s*\(?\s*['"])\.\.?\/[^'"\n]*/g;

export function derivedForms(kept: FindingToKeep): readonly FindingForm[] {
  const { run, finding, project } = kept;
  const { workload, nodes, concurrency, rate, opTimeoutMs, cutClients, ...flags } = configOfFinding(finding);
  const load = defined({ nodes: nodes ?? run.plan.nodes.length, concurrency, rate, opTimeoutMs, cutClients });
  const test = without({ ...flags, workload }, 'nemesisIntervalMs', 'failoverTimeoutMs');
  return scriptsOfRun(run).map((script, index) => ({
    name: `scenario-${index + 1}`,
    extension: '.mjs',
    isDerived: true,
    fileText(tries, path) {
      const options = {
        workload: systemFromHere(workload, project, dirname(path)),
        ...load,
        ...(script.rounds > 1 && { timeLimitMs: timeLimitOf(script) }),
      };
      const source = `${scenarioSource(script)}\nexport const options = {\n${memberLines(options)}\n};\n`;
      return fileText(source, { ...kept, test, tries, path });
    },
  }));
}

/** For a run that was a scenario, either a user's file or a classic. Throws UsageError. */
export function copiedForm(kept: FindingToKeep): FindingForm {
  const original = classicScenarioPath(kept.config.workload) ?? kept.config.workload;
  if (!existsSync(original))
    throw new UsageError(`${original}: the run's scenario no longer exists; run it again from its new place`);
  if (/\.c[jt]s$/.test(original))
    throw new UsageError(`${original}: only an ES module can be kept; rewrite it with \`export\`, as .mjs`);
  const source = readFileSync(original, 'utf8');
  return {
    name: 'scenario',
    extension: extname(original) === '.js' ? '.mjs' : extname(original),
    fileText(tries, path) {
      const moved = source.replaceAll(relativePath, (each) => movedPath(each, original, path));
      return fileText(moved, { ...kept, test: configOfFinding(kept.finding), tries, path });
    },
  };
}

function movedPath(path: string, fromFile: string, toFile: string): string {
  const moved = relative(dirname(toFile), resolve(dirname(fromFile), path));
  return moved.startsWith('../') ? moved : `./${moved}`;
}

interface FindingFile extends FindingToKeep {
  readonly test: SavedConfig;
  readonly tries: Tries;
  readonly path: string;
}

function fileText(source: string, { finding, project, test, tries, path }: FindingFile): string {
  const { violation, kinds, failedOn, seed } = finding;
  const command = toCommand({ ...test, workload: systemFromHere(path, '.', project) });
  const members = { violation, kinds, failedOn, test: command, seed, ...tries };
  return withFinding(source, { format: scenarioFindingFormat, ...members });
}

function timeLimitOf({ steps, rounds }: Script): number {
  const sleepsMs = steps.reduce((ms, step) => ms + (step.kind === 'sleep' ? step.ms : 0), 0);
  return Math.ceil((spareMs.total + rounds * (sleepsMs + spareMs.perRound)) / 60_000) * 60_000;
}
