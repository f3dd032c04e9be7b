// `npm run bench:known-bugs -- [--system NAME] [--cpu 10m]`: which published bugs `faultline fuzz` finds, and after how much CPU time.

import { chmod, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { pushTo } from '../../../checkers/push-to.ts';
import { errorText } from '../../core/error-text.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { durationMs } from '../../plan/flags/duration.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { installPackage } from './install-package.ts';
import { type Campaign, campaigns } from './known-bugs.ts';
import { type CampaignResult, runCampaign } from './run-campaign.ts';

/** This module runs from dist/. Simulated programs can see the checkout, wherever it is. */
const checkout = fileURLToPath(new URL('../../../../', import.meta.url));
const cache = join(checkout, 'faultline-runs', 'known-bugs-packages');
const adapter = join(checkout, 'harness/campaigns/known-bugs/pysyncobj/store.mjs');

const print = (text: string): void => void process.stdout.write(`${text}\n`);
const note = (text: string): void => void process.stderr.write(`${text}\n`);
const seconds = (ms: number): string => `${Math.round(ms / 1000)} s`;

function rowsOf(
  { name, bugs, isFixed }: Campaign,
  { trials, cpuMs, found, others }: CampaignResult,
): string[] {
  const rows = bugs.map(({ number, about }) => {
    const first = found.get(number);
    const outcome =
      first === undefined
        ? `${isFixed ? 'absent, as expected' : 'missed'} in ${seconds(cpuMs)}`
        : `${isFixed ? 'FOUND IN A FIXED VERSION' : 'found'} after ${seconds(first.cpuMs)}, seed ${first.seed}: ${first.run ?? 'not saved'}`;
    return `  ${String(number).padStart(2)}  ${about.padEnd(66)} ${outcome}`;
  });
  return [`${name}: ${trials} trials in ${seconds(cpuMs)} of CPU time`, ...rows, ...otherRows(others)];
}

/** One row for each kind of finding that matches none of the campaign's bugs. */
function otherRows(others: CampaignResult['others']): string[] {
  const seedsByTitle = new Map<string, number[]>();
  for (const { seed, finding } of others)
    pushTo(seedsByTitle, finding?.summary.split(': ').slice(0, 2).join(': ') ?? '', seed);
  return [...seedsByTitle].map(
    ([title, seeds]) =>
      `      other finding (${seeds.length}, first with seed ${seeds[0]}): ${title.slice(0, 160)}`,
  );
}

function readOptions(): { readonly chosen: readonly Campaign[]; readonly budgetMs: number } {
  const { values } = parseArgs({
    options: { system: { type: 'string' }, cpu: { type: 'string', default: '10m' } },
  });
  const { system = '' } = values;
  const all = campaigns(adapter);
  const exact = all.filter(({ name }) => name === system);
  const chosen = exact.length > 0 ? exact : all.filter(({ name }) => name.startsWith(system));
  const names = all.map(({ name }) => name);
  if (chosen.length === 0) throw unknownName('--system', system, names);
  return { chosen, budgetMs: durationMs('cpu', values.cpu) };
}

async function main({ chosen, budgetMs }: ReturnType<typeof readOptions>): Promise<number> {
  const root = await mkdtemp(join(tmpdir(), 'faultline-known-bugs-'));
  await chmod(root, 0o755);
  let [exitCode, found, sought]: [number, number, number] = [exitCodes.valid, 0, 0];
  for (const campaign of chosen) {
    const { name, bugs, isFixed } = campaign;
    try {
      const result = await runCampaign(campaign, {
        directory: join(root, name),
        env: await installPackage(campaign.package, cache),
        budgetMs,
        onTrial: ({ seed, workload, isUnknown, finding }, cpuMs) =>
          note(
            `${name} ${seconds(cpuMs)}, seed ${seed}, ${workload}: ${finding?.summary.slice(0, 120) ?? (isUnknown ? 'unknown' : 'valid')}`,
          ),
      });
      print(rowsOf(campaign, result).join('\n'));
      if (isFixed && result.found.size > 0) exitCode = exitCodes.violation;
      if (!isFixed) [found, sought] = [found + result.found.size, sought + bugs.length];
    } catch (error) {
      print(`${name}: not run: ${errorText(error)}`);
      exitCode ||= exitCodes.harnessFailure;
    }
  }
  if (sought > 0) print(`Found ${found} of ${sought}.`);
  return exitCode;
}

try {
  process.exitCode = await main(readOptions());
} catch (error) {
  note(errorText(error));
  process.exitCode = exitCodes.usage;
}
