import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { mutantNamed } from '../../../cluster/built-in/mutants/catalogue.ts';
import type { Mutant } from '../../../cluster/built-in/mutants/mutant.ts';
import { defined } from '../../core/defined.ts';
import { corpusFiles, readTrial } from './corpus.ts';
import { fuzzPlan } from './fuzz-plan.ts';
import { drawTrial } from './register/trial/trial.ts';

async function directory(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'faultline-corpus-'));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  return path;
}

describe('a trial', () => {
  it('depends only on its seed, and different seeds give different trials', () => {
    expect(drawTrial(5)).toEqual(drawTrial(5));
    const faults = new Set(Array.from({ length: 40 }, (_, seed) => drawTrial(seed).nemesis.join()));
    expect(faults.size).toBeGreaterThan(20);
  });

  it('sometimes has lists and lease reads, but no lease reads with a mutant or with clocks beyond their bound', () => {
    const all = (mutant?: Mutant) => Array.from({ length: 200 }, (_, seed) => drawTrial(seed, mutant));
    expect(new Set(all().map(({ workload }) => workload))).toEqual(new Set([undefined, 'list']));
    expect(new Set(all().map(({ leases }) => leases))).toEqual(new Set([undefined, 'all']));
    expect(all(mutantNamed('lease-without-end')).filter(({ leases }) => leases !== undefined)).toEqual([]);
    const bent = all().filter(({ nemesis }) => nemesis.includes('monotonic'));
    expect(bent.length).toBeGreaterThan(3);
    expect(bent.filter(({ leases, nemesis }) => leases !== undefined || nemesis.includes('clock'))).toEqual(
      [],
    );
  });
});

describe('the corpus', () => {
  it('reads trials of earlier versions and drops removed faults', async () => {
    const path = join(await directory(), 'old.json');
    const events = ['crash-after-vote', 'defecting-voter'];
    const moments = events.map((fault) => ({ fault, atUs: 1, draws: 0 }));
    const finding = { kind: 'crash', summary: 'n1 ended' };
    const old = { ...drawTrial(3), events, moments, isChanging: true, mutant: 'read-joins-round' };
    await writeFile(path, JSON.stringify({ format: 1, trial: old, finding, digest: 'd', version: '0.1.0' }));
    const { trial: read } = await readTrial(path);
    expect(read.events).toEqual(['crash-after-vote']);
  });

  it('is empty if the directory does not exist, and names a file that is not a trial', async () => {
    const path = await directory();
    expect(await corpusFiles(join(path, 'none'))).toEqual([]);
    const file = join(path, 'bad.json');
    await writeFile(file, '{"format": 1');
    await expect(readTrial(file)).rejects.toThrow(`${file}: is not valid JSON`);
    await writeFile(file, '{"format": 3}');
    await expect(readTrial(file)).rejects.toThrow(/bad\.json: format is 3; expected \(1 \| 2\)$/);
    await expect(readTrial(join(path, 'gone.json'))).rejects.toThrow('gone.json: does not exist');
    expect(await readFile(file, 'utf8')).toBe('{"format": 3}');
  });
});

describe('seeds', () => {
  const args = { jobs: 1, corpus: 'c' };

  it.each([
    [undefined, [1, Infinity, 60_000]],
    ['7', [7, 7, Infinity]],
    ['3..9', [3, 9, Infinity]],
    ['500..', [500, Infinity, 60_000]],
  ])('%s are searched to the last one, or else for a minute', (seeds, expected) => {
    const { firstSeed, lastSeed, timeLimitMs } = fuzzPlan(defined({ ...args, seeds }));
    expect([firstSeed, lastSeed, timeLimitMs]).toEqual(expected);
  });

  it('of a store are searched for five minutes', () => {
    expect(fuzzPlan({ ...args, system: 'etcd' }).timeLimitMs).toBe(300_000);
  });

  it.each([
    [{ seeds: '9..3' }, '--seeds: "9..3"; allowed: a seed, or FIRST..LAST'],
    [{ seeds: 'x' }, '--seeds: "x"'],
    [{ shard: '5/4' }, '--shard: "5/4"; expected INDEX/COUNT with an index from 1 to COUNT'],
    [{ shard: '0/4' }, '--shard: "0/4"'],
    [{ jobs: 0 }, '--jobs: 0; allowed: 1 to 64'],
    [{ mutant: 'lokal-read' }, "unknown 'lokal-read'"],
    [{ for: '10' }, '--for: "10" is not a duration'],
  ])('and other arguments such as %j are rejected with one line', (wrong, message) => {
    expect(() => fuzzPlan({ ...args, ...wrong })).toThrow(message);
  });
});
