// Long tests against a real Kubernetes cluster, with the Role and the Job from the manual.

import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { readPages } from '../../repository/documents.fixture.ts';
import { longTestTool } from './engines.fixture.ts';
import { etcdManifest, startCluster, type TestCluster } from './kubernetes.fixture.ts';

const prefix = longTestTool('kubernetes');
const slowly = { timeout: 120_000, interval: 2_000 };

function documented(kind: string): string {
  const block = readPages()
    .flatMap(({ blocks }) => blocks)
    .find(({ text }) => text.includes(`\nkind: ${kind}\n`));
  if (block === undefined) throw new Error(`the manual has no ${kind}`);
  return block.text;
}

describe.skipIf(prefix === undefined)('a Kubernetes cluster', { timeout: 1_200_000 }, () => {
  let cluster: TestCluster;
  const helpers = () => cluster.kubectl('get pods --selector=faultline.run --output=name');
  const pods = (image = cluster.images.etcd) =>
    `--env kubernetes --context tester --selector app=etcd --base-image ${image}`;
  const test = (flags: string, image?: string) =>
    cluster.faultline(`test register --system etcd --rate 10 --yes ${pods(image)} ${flags}`);

  async function expectRefusal(reason: RegExp): Promise<void> {
    for (const { exitCode, all } of [await test('--dry-run'), await cluster.faultline(`doctor ${pods()}`)]) {
      expect(all).toMatch(reason);
      expect(exitCode).toBe(exitCodes.harnessFailure);
    }
  }

  beforeAll(async () => {
    cluster = await startCluster(prefix ?? '');
    await cluster.kubectl('apply --filename=-', etcdManifest(cluster.images.etcd));
    await cluster.kubectl('rollout status statefulset/etcd --timeout=5m');
    await cluster.kubectl(
      'create quota all --hard=requests.cpu=2,requests.memory=4Gi,limits.cpu=16,limits.memory=16Gi',
    );
    await cluster.kubectl('create rolebinding tester --role=faultline --user=tester');
    await cluster.kubectl('apply --filename=-', documented('Role'));
  }, 1_200_000);
  afterAll(() => cluster?.[Symbol.asyncDispose]());

  it('names the missing permissions and the Pod Security level', async () => {
    await cluster.kubectl(
      'apply --filename=-',
      documented('Role').replace('pods/attach, pods/portforward, ', ''),
    );
    await expectRefusal(
      /lack these permissions in the namespace default: create pods\/attach, create pods\/portforward;/,
    );
    await cluster.kubectl('apply --filename=-', documented('Role'));
    await cluster.kubectl('label namespace default pod-security.kubernetes.io/enforce=baseline');
    try {
      await expectRefusal(/enforces the Pod Security level baseline/);
    } finally {
      await cluster.kubectl('label namespace default pod-security.kubernetes.io/enforce-');
    }
  });

  it('reports a helper image that cannot be pulled', async () => {
    const { exitCode, all } = await test('--nemesis partition', 'localhost/missing:1');
    expect(all).toMatch(/its helper pod cannot start \(\w*Image.*--base-image/);
    expect(exitCode).toBe(exitCodes.harnessFailure);
    expect(await helpers()).toBe('');
  });

  it.each(['SIGINT', 'SIGKILL'] as const)(
    'leaves no helper and no paused process after %s',
    async (signal) => {
      const run = test('--nemesis pause:all --time-limit 5m --warm-up 2s --nemesis-interval 8s');
      for await (const line of createInterface({ input: run.stderr })) if (/ s {2}pause /.test(line)) break;
      run.stderr.resume();
      expect(await helpers()).toMatch(/faultline-/);
      run.kill(signal);
      const { exitCode, all } = await run;
      expect(exitCode, all).toBe(signal === 'SIGINT' ? exitCodes.interrupted : undefined);
      await expect.poll(helpers, slowly).toBe('');
      for (const pod of ['etcd-0', 'etcd-1', 'etcd-2'])
        expect(await cluster.kubectl(`exec ${pod} -- grep State /proc/1/status`)).not.toContain('stopped');
    },
  );

  it("waits out the kubelet's back-off in four minutes of kills", async () => {
    const { exitCode, all } = await test('--nemesis kill:etcd-0 --time-limit 4m --nemesis-interval 5s');
    expect(exitCode, all).toBe(exitCodes.valid);
    expect(Number(/kill applied (\d+) times/.exec(all)?.[1]), all).toBeGreaterThanOrEqual(4);
    expect(await helpers()).toBe('');
  });

  it('partitions, pauses and replaces pods', async () => {
    const { exitCode, all } = await test('--nemesis partition,pause,power --time-limit 60s');
    expect(exitCode, all).toBe(exitCodes.valid);
    expect(await helpers()).toBe('');
  });

  it("runs the manual's fuzzing Job, which ends in one report", async () => {
    const results = join(cluster.path, 'results');
    await mkdir(results);
    const job = documented('Job')
      .replace('image: faultline', `image: ${cluster.images.faultline}`)
      .replaceAll(/\b8\b/g, '2')
      // A time budget may end before every fault has taken effect.
      .replace('--for 1h', '--seeds 1..16')
      .replace(/persistentVolumeClaim: .*/, `hostPath: { path: ${results} }`);
    await cluster.kubectl('apply --filename=-', job);
    const conditions = () =>
      cluster.kubectl('get job faultline-fuzz --output=jsonpath={.status.conditions[*].type}');
    await expect.poll(conditions, { ...slowly, timeout: 900_000 }).toMatch(/Complete|Failed/);
    const logs = await cluster.kubectl('logs --selector=job-name=faultline-fuzz --tail=20');
    expect(await conditions(), logs).toContain('Complete');
    expect(await readdir(join(results, 'report', 'fuzz', 'latest')), logs).toContain('report.html');
  });
});
