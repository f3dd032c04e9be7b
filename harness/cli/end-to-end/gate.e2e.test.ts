// End-to-end tests for gates: every kind of result, interruption, shards, and the CI workflow.

import { mkdir, readFile, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Gate } from '../../campaigns/gate/gate.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { root } from '../../repository/documents.fixture.ts';
import { followLinks } from '../../serve/follow-links.fixture.ts';
import { eventually, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

let place: Workplace;
beforeAll(async () => {
  place = await workplace();
});
afterAll(() => place[Symbol.asyncDispose]());

const latest = (out: string, file: string) => readFile(join(place.path, out, 'gate', 'latest', file), 'utf8');

describe('a gate', { timeout: 300_000 }, () => {
  it('names a test with an empty list, and does not pass a later commit with --resume', async () => {
    await using project = await workplace();
    const git = (...args: string[]) =>
      execa('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], { cwd: project.path });
    const short = { workload: 'register', environment: 'sim', nemesis: [], timeLimitMs: 500 };
    const tests = { short, cluster: { ...short, system: [] } };
    await writeFile(join(project.path, 'faultline.config.json'), JSON.stringify({ tests }));
    await git('init');
    await git('commit', '--allow-empty', '-m', 'first');
    expect((await project.start('gate')).stdout).toContain('Not checked: the test cluster');
    expect((await project.start('gate', '--resume')).exitCode).toBe(exitCodes.valid);
    await git('commit', '--allow-empty', '-m', 'second');
    const { exitCode, stderr } = await project.start('gate', '--resume');
    expect(stderr).toContain('did not test the commit');
    expect(exitCode).toBe(exitCodes.usage);
  });

  it('gives one verdict for valid, invalid, unknown and broken tests', async () => {
    // Beside it, the later gates of the built-in register would be refused.
    onTestFinished(() => rm(join(place.path, 'broken.mjs')));
    await writeFile(
      join(place.path, 'broken.mjs'),
      `export default { name: 'broken', start: () => ['/does/not/exist'], read: () => 1, write: () => 1 };`,
    );
    const sim = { workload: 'register', environment: 'sim', nodes: 3, nemesis: ['partition'] };
    const tests = {
      passes: { ...sim, system: 'register', timeLimitMs: 2000 },
      fails: { ...sim, timeLimitMs: 3000, system: 'register-stale' },
      // Without faults the bug does not show.
      unknown: { ...sim, timeLimitMs: 500, mutant: 'stale-read', nemesis: [] },
      breaks: { workload: 'register', system: './broken.mjs', nodes: 1, nemesis: [], timeLimitMs: 1000 },
    };
    await writeFile(join(place.path, 'faultline.config.json'), JSON.stringify({ tests }));
    const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: join(place.path, 'step.md') };
    const { exitCode, stdout, stderr } = await place.startWith(env, 'gate', '-j', '2', '--out', 'all');
    expect(stdout).toMatch(/^4 tests: 1 invalid, 1 harness failure, 1 unknown, 1 valid\n\nINVALID: /m);
    expect(exitCode).toBe(exitCodes.violation);
    expect(stderr.match(/^::error title=fails/gm)).toHaveLength(1);
    expect(stderr.match(/^::warning title=/gm)).toHaveLength(2);
    expect(await readFile(join(place.path, 'step.md'), 'utf8')).toBe(await latest('all', 'summary.md'));
    // The skipped cases are two failovers, deletes and large values.
    expect(await latest('all', 'junit.xml')).toContain('tests="8" failures="1" errors="2"');
    const { results } = JSON.parse(await latest('all', 'gate.json')) as Gate;
    const attempts = Object.entries(results).map(([name, result]) => [
      name.split('-')[0],
      result.attempts.length,
    ]);
    expect(Object.fromEntries(attempts)).toEqual({ passes: 1, fails: 1, unknown: 1, breaks: 2 });
    const page = await latest('all', 'report.html');
    for (const [, link = ''] of page.matchAll(/href="([^"]+\/report\.html)"/g)) {
      expect(await latest('all', decodeURIComponent(link))).toContain('<html');
    }
  });

  it('resumes after an interruption, and merges its shards', async () => {
    await writeFile(
      join(place.path, 'shards.json'),
      JSON.stringify({
        tests: {
          a: { workload: 'register', environment: 'sim', nodes: 3, nemesis: ['partition'], seeds: '1..5' },
        },
      }),
    );
    const flags = ['--config', 'shards.json', '--time-limit', '4s', '--rate', '40'];
    const running = place.start('gate', ...flags, '--shard', '1/2', '--jobs', '1', '--out', 'one');
    await eventually(120_000, async () => {
      const gate = JSON.parse(await latest('one', 'gate.json').catch(() => '{"results":{}}')) as Gate;
      return Object.keys(gate.results).length > 0 ? gate : undefined;
    });
    running.kill('SIGINT');
    const { exitCode, stdout } = await running;
    expect(stdout).toMatch(/^INTERRUPTED: part 1 of 2: 3 tests: .*not run\s\(system/m);
    expect(exitCode).toBe(exitCodes.interrupted);
    const resumed = await place.start('gate', '--resume', '--out', 'one');
    expect(resumed.stdout).toMatch(/\b3 tests: /);
    expect(resumed.stdout.match(/, seed \d +sim: /g)).toHaveLength(3);
    const shard = JSON.parse(await latest('one', 'gate.json')) as Gate;
    expect(Object.values(shard.results).map(({ attempts }) => attempts.length)).toEqual([1, 1, 1]);
    await place.start('gate', ...flags, '--shard', '2/2', '--out', 'two');
    const alone = await runIn(place.path, ['merge', 'two', '--out', 'merged']);
    expect(alone.stdout).toMatch(/^5 tests: .*3 not run\n\nUNKNOWN: /m);
    const merged = await runIn(place.path, ['merge', 'one', 'two', '--out', 'merged']);
    expect(merged.stdout).toMatch(/\b5 tests: /);
    expect(merged.stdout).not.toContain('not run');
    const { results } = JSON.parse(await latest('merged', 'gate.json')) as Gate;
    for (const { attempts } of Object.values(results)) {
      expect(await latest('merged', `${attempts.at(-1)?.folder}/history.jsonl`)).not.toBe('');
    }
    expect((await followLinks(join(place.path, 'merged'))).dead).toEqual([]);
  });

  it('repeats only a campaign that was too short, with other limits', async () => {
    const config = {
      tests: {
        a: {
          workload: 'register',
          environment: 'sim',
          nemesis: ['kill'],
          seeds: '1',
          timeLimitMs: 8_000,
          rate: 30,
        },
      },
      fuzz: { seeds: '1', minTrials: 30, nemesis: ['kill'] },
    };
    await writeFile(join(place.path, 'short.json'), JSON.stringify(config));
    const gate = (...flags: string[]) => place.start('gate', '--out', 'short', ...flags);
    expect((await gate('--config', 'short.json')).stdout).toMatch(/--resume\s+--fuzz\s+DURATION/);
    const resumed = await gate('--resume', '--fuzz', '10m', '--min-trials', '1');
    expect(resumed.stderr).not.toMatch(/^1\/1/m);
    expect(resumed.exitCode).toBe(exitCodes.valid);
    expect((await gate('--resume', '--fuzz', '1m')).stderr).toContain('remove --fuzz');
  });

  it('runs on a CI server with the written workflow', async () => {
    const project = join(place.path, 'project');
    await mkdir(join(project, 'node_modules/.bin'), { recursive: true });
    // The root of a repository, where the search for a configuration file ends.
    await mkdir(join(project, '.git'));
    await symlink(root, join(project, 'node_modules/faultline'));
    const program = `#!/bin/sh\nexec node '${scriptPath('harness/cli/main.ts')}' "$@"\n`;
    await writeFile(join(project, 'node_modules/.bin/faultline'), program, { mode: 0o755 });
    await writeFile(join(project, 'package.json'), '{ "devDependencies": { "faultline": "1" } }');
    const inProject = { cwd: project, reject: false } as const;
    const written = await execa('npx', ['--no', 'faultline', 'init', '--ci', 'github'], inProject);
    expect(written.stdout).toBe(
      "Written: .github/workflows/faultline.yml\nWritten: faultline.config.mjs\nWritten: .gitignore\nThe gate tests Faultline's built-in register\nNext: npx faultline gate",
    );
    const workflow = await readFile(join(project, '.github/workflows/faultline.yml'), 'utf8');
    const [command, nightly] = workflow.match(/(?<=run: )exec node_modules\/\.bin\/faultline .*/g) ?? [];
    const drawn = await execa('bash', ['-e', '-c', `${nightly} --env sim --dry-run`], inProject);
    expect(drawn.stderr).toMatch(/^Random seeds: \d+\.\.\d+/m);
    // The default tests would take a minute.
    const quick = `${command} --env sim --seeds 1 --time-limit 3s --rate 50 --fuzz none`;
    const { stdout, exitCode } = await execa('bash', ['-e', '-c', quick], inProject);
    expect(stdout).toMatch(/^(?:1 test: 1 valid\n\nVALID: |UNKNOWN: 1 of 1 test reached no verdict)/m);
    expect([exitCodes.valid, exitCodes.unknown]).toContain(exitCode);
    const [, kept = ''] = /path: \|\s+(\S+)/.exec(workflow) ?? [];
    expect(await realpath(join(project, kept, 'latest/report.html'))).toContain(project);
    expect((await execa('npx', ['--no', 'faultline', 'init', '--ci', 'github'], inProject)).exitCode).toBe(
      exitCodes.usage,
    );
    const copied = await execa('npx', ['--no', 'faultline', 'init', 'zookeeper'], inProject);
    expect(copied.stdout).toMatch(/^Written: zookeeper\.mjs\nWritten: faultline\.config\.mjs\nNext: /);
    expect(await import(join(project, 'zookeeper.mjs'))).toMatchObject({ default: { name: 'zookeeper' } });
  });
});
