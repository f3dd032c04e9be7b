import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import type { Mount } from '../../harness/core/images/node-container.ts';
import { keepCrashedData } from '../../harness/run-directory/keep-files.ts';
import { describeDocker } from '../engine.fixture.ts';
import { helperImage } from '../images/helper-image.fixture.ts';
import { dockerEnvironment } from '../provider.ts';

await describeDocker('a file that is mounted inside a data volume', (engine) => {
  it('is not saved with the data, and survives a wipe', async () => {
    const signal = new AbortController().signal;
    const images = [(await helperImage(engine)).name];
    const directory = await mkdtemp(join(tmpdir(), 'faultline-mounts-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    await writeFile(join(directory, 'key'), 'plum');
    const mounts: Mount[] = [
      { target: '/data', kind: 'volume' },
      { target: '/data/tls/key', kind: 'file', copyOf: join(directory, 'key') },
    ];
    await using environment = await dockerEnvironment().up({
      nodes: ['db'],
      ports: [],
      software: { images, containers: { db: { images, mounts } } },
      directory,
      signal,
      onUnexpectedExit: () => {},
    });
    const [node] = environment.nodes;
    const run = (script: string) => node?.run?.({ argv: ['sh', '-ec', script] });
    await run('cd /data; mkdir wal; echo written | tee wal/1 tls/other .hidden');
    await keepCrashedData(environment.nodes, directory, () => {});
    const saved = String(gunzipSync(await readFile(join(directory, 'nodes/db/data.tar.gz'))));
    expect(new Set(saved.match(/written|plum/g))).toEqual(new Set(['written']));
    await node?.wipe();
    expect(await run('find /data; cat /data/tls/key')).toBe('/data\n/data/tls\n/data/tls/key\nplum');
  }, 600_000);
});
