// `faultline scorecard`: which guarantees a system provides.

import { join } from 'node:path';
import { systemNamed } from '../../cluster/systems/registry.ts';
import { wrappedText } from '../../reports/text/wrap-text.ts';
import {
  leftOutOf,
  scorecardCode,
  standingLabels,
  summaryOf,
} from '../campaigns/scorecard/conclude-scorecard.ts';
import { planOf } from '../campaigns/scorecard/run-experiment.ts';
import { readScorecard, runScorecard } from '../campaigns/scorecard/run-scorecard.ts';
import { type Row, type Scorecard, type Setting, scorecardFormat } from '../campaigns/scorecard/scorecard.ts';
import { defined } from '../core/defined.ts';
import type { Environment } from '../core/environment.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodeOf } from '../core/exit-codes.ts';
import { rememberStart } from '../core/started-here.ts';
import { refuseForeignPlan } from '../plan/config/refuse-foreign-plan.ts';
import { parseNodes, parseSeed } from '../plan/settings/value-types.ts';
import { isSystemFile } from '../plan/user-files/system-file.ts';
import { locatedJson } from '../run-directory/result-location.ts';
import { createSeriesDirectory, latestSeries } from '../run-directory/series-directory.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { print, printJson } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { outputWidth } from '../terminal/terminal.ts';
import { withProjectStore } from './arguments/project-adapter.ts';
import type { ScorecardArguments } from './arguments/scorecard-arguments.ts';
import { cleanUp } from './clean-command.ts';
import { compareCommand } from './scorecard-compare-command.ts';

export async function scorecardCommand(args: ScorecardArguments): Promise<number> {
  if (args.action === 'compare') return compareCommand(args);
  if (args.action !== undefined) {
    const hint = `to test a system: faultline scorecard --system ${args.action}`;
    throw new UsageError(`scorecard ${args.action}: the only action is compare; ${hint}`);
  }
  const { scorecard, directory } = args.resume
    ? await earlier(args)
    : await fresh(await withProjectStore(args));
  await cleanUp(args.out, { name: scorecard.setting.environment });
  using status = new StatusLine();
  let environment: Environment | undefined;
  using interruption = onInterrupt(
    status.print,
    () => environment?.abandon(),
    'canceling the current experiment; resume with: faultline scorecard --resume',
  );
  const finished = await runScorecard(scorecard, {
    directory,
    signal: interruption.signal,
    say: status.print,
    onEnvironment: (up) => {
      environment = up;
    },
    onStart: ({ name }, number, all) => status.show(`${number}/${all}  ${name}`),
    onRow(row) {
      for (const line of rowLines(row)) status.print(line);
    },
  });
  status.clear();
  if (args.json) printJson(locatedJson(finished, directory));
  else print(wrappedText(endText(finished, directory), outputWidth()));
  const code = scorecardCode(finished);
  return interruption.signal.aborted && code !== 1 ? exitCodeOf('interrupted', interruption.by()) : code;
}

function rowLines({ title, standing, sentence }: Row): readonly string[] {
  return [`${standingLabels[standing].toUpperCase()}: ${title}`, `  ${sentence}`];
}

function endText(scorecard: Scorecard, directory: string): string {
  const leftOut = leftOutOf(scorecard);
  return [
    summaryOf(scorecard),
    ...(leftOut.length === 0 ? [] : [`Skipped by --short: ${leftOut.join('; ')}`]),
    `Report:  ${join(directory, 'report.html')}`,
  ].join('\n');
}

interface Begun {
  readonly scorecard: Scorecard;
  readonly directory: string;
}

async function fresh(args: ScorecardArguments): Promise<Begun> {
  const setting = settingOf(args);
  // Invalid arguments must not be recorded as results.
  await planOf({ name: 'arguments', config: { nemesis: ['none'] } }, setting, args.out);
  rememberStart(['plan', setting]);
  const startedAt = new Date();
  const scorecard: Scorecard = {
    format: scorecardFormat,
    startedAt: startedAt.toISOString(),
    setting,
    isShort: args.short,
    rows: [],
  };
  return { scorecard, directory: await createSeriesDirectory(args.out, 'scorecard', startedAt) };
}

function settingOf(args: ScorecardArguments): Setting {
  const { system = 'register', env, nodes, mutant, seed } = args;
  const defaultEnvironment = isSystemFile(system)
    ? 'local'
    : systemNamed(system)?.isBuiltIn === false
      ? 'docker'
      : 'sim';
  return {
    system,
    environment: env ?? defaultEnvironment,
    seed: parseSeed(seed),
    ...(nodes === undefined ? {} : { nodes: parseNodes(nodes, env ?? defaultEnvironment) }),
    ...defined({ mutant, baseImage: args['base-image'] }),
  };
}

async function earlier(args: ScorecardArguments): Promise<Begun> {
  const given = (['env', 'nodes', 'mutant', 'base-image'] as const).find((name) => args[name] !== undefined);
  const wrong = given ?? (args.short ? 'short' : undefined);
  if (wrong !== undefined)
    throw new UsageError(`--resume continues the scorecard as it was planned; remove --${wrong}`);
  const directory = await latestSeries(args.out, 'scorecard');
  const scorecard = readScorecard(directory);
  const { system, environment, baseImage } = scorecard.setting;
  const image = baseImage === undefined ? [] : ['--base-image', baseImage];
  await refuseForeignPlan({
    directory,
    plan: scorecard.setting,
    commands: [['test', 'register', '--system', system, '--env', environment, ...image]],
    system: args.system,
  });
  return { scorecard, directory };
}
