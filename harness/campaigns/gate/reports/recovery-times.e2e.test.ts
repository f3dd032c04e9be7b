// Compares the longest times of a green gate with an independent count from its histories.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { durationText } from '../../../../checkers/time-text.ts';
import { commandDirectory } from '../../../cli/end-to-end/tool-in-process.fixture.ts';
import { readGate } from '../gate-directory.ts';

interface Line {
  readonly time: number;
  readonly process: number | 'nemesis';
  readonly type: string;
  readonly f: string;
  readonly node?: string;
  readonly value?: {
    readonly status?: string;
    readonly evidence?: { readonly grudge?: Record<string, string[]> };
  };
}

/** For a history whose only faults are partitions of the leader, and whose clients never pause. */
function timesIn(lines: readonly Line[]): Readonly<Record<'recovery' | 'outage' | 'failover', number[]>> {
  // Every gap between successes is part of one between successful writes.
  const calls = lines.filter(({ f }) => f === 'write' || f === 'cas');
  const successes = calls.filter(({ type }) => type === 'ok').map(({ time }) => time);
  const applied = (f: string) => lines.filter((line) => line.f === f && line.value?.status === 'applied');
  const [cuts, heals] = [applied('start-partition'), applied('stop-partition')];
  const gapsIn = (from: number, to: number): number[] => {
    const times = [from, ...successes.filter((time) => from < time && time < to), to];
    return times.slice(1).map((time, i) => time - (times[i] as number));
  };
  const begunAt = (fault: Line): number =>
    lines.findLast(({ f, type, time }) => f === fault.f && type === 'invoke' && time <= fault.time)?.time ??
    0;
  const end = calls.at(-1)?.time ?? 0;
  const recovery = heals
    .map(begunAt)
    .flatMap((time) => gapsIn(time, cuts.map(begunAt).find((next) => next > time) ?? end));
  const failover = cuts.flatMap((cut) => {
    const [leader] =
      Object.entries(cut.value?.evidence?.grudge ?? {}).find(([, others]) => others.length > 1) ?? [];
    const healedAt = heals.find(({ time }) => time > cut.time)?.time ?? end;
    const during = calls.filter(({ time }) => cut.time <= time && time <= healedAt);
    const hasBegun = (write: Line): boolean =>
      during.some(
        ({ process, type, time }) => process === write.process && type === 'invoke' && time <= write.time,
      );
    const write = during.find((op) => op.type === 'ok' && op.node !== leader && hasBegun(op));
    return write === undefined ? [] : [write.time - begunAt(cut)];
  });
  return { recovery, outage: gapsIn(calls[0]?.time ?? 0, end), failover };
}

it('a green gate gives the longest recovery, outage and failover of its histories', async () => {
  await using place = await commandDirectory();
  const flags = ['--env=sim', '--nodes=3', '--nemesis=partition:leader', '--time-limit=4s', '--rate=30'];
  const { stdout, exitCode } = await place.start('gate', 'register', ...flags, '--seeds=1,2', '--jobs=1');
  expect(exitCode).toBe(0);
  const directory = join(place.path, 'faultline-runs/gate/latest');
  const counted: ReturnType<typeof timesIn>[] = [];
  for (const { attempts } of Object.values((await readGate(directory)).results)) {
    const text = await readFile(join(directory, `${attempts[0]?.folder}/history.jsonl`), 'utf8');
    counted.push(
      timesIn(
        text
          .trimEnd()
          .split('\n')
          .map((line) => JSON.parse(line) as Line),
      ),
    );
  }
  const [recovery, outage, failover] = (['recovery', 'outage', 'failover'] as const).map((name) =>
    durationText(Math.ceil(Math.max(...counted.flatMap((times) => times[name])) / 1e6) * 1e6),
  );
  const files = ['summary.md', 'report.html'].map((file) => readFile(join(directory, file), 'utf8'));
  for (const report of [stdout, ...(await Promise.all(files))]) {
    const text = report.replaceAll(/\s+/g, ' ');
    expect(text).toContain(`longest recovery ${recovery}; longest outage ${outage}`);
    expect(text).toContain(`longest failover ${failover}`);
  }
});
