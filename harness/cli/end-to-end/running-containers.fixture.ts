// A cluster of containers as other tooling would start it, with the store of testdata/one-writer.mjs.

import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { helperPrefix } from '../../../docker/attach/joined-helper.ts';
import type { Engine } from '../../../docker/engine/engine.ts';
import { ensureImage } from '../../../docker/images/image.ts';

export const testdata = (name: string): string => fileURLToPath(new URL(`testdata/${name}`, import.meta.url));

const program = readFileSync(testdata('one-writer.mjs'), 'utf8');
export const label = 'faultline.test.running';

/** `names` are host names. The first must be `db1`, and `db2` has a restart policy. */
export function runningContainers(engine: Engine, names: readonly string[]) {
  const mark = randomBytes(4).toString('hex');
  const nameOf = (name: string): string => `running-${mark}-${name}`;
  const place = ['--env', 'containers', '--label', `${label}=${mark}`];
  const store = ['--system', testdata('one-writer-client.mjs'), '--client-port', '7000'];

  async function start(): Promise<void> {
    const signal = new AbortController().signal;
    const { name: Image } = await ensureImage(engine, { software: 'register', note: () => {}, signal });
    await engine.attempt('make a cluster', async (docker) => {
      await docker.createNetwork({ Name: nameOf('net'), Labels: { [label]: mark } });
      for (const name of names) {
        const container = await docker.createContainer({
          name: nameOf(name),
          Image,
          Hostname: name,
          Labels: { [label]: mark },
          User: '1000:1000',
          Entrypoint: ['node', '--input-type=module', '-e', program],
          HostConfig: {
            NetworkMode: nameOf('net'),
            RestartPolicy: { Name: name === 'db2' ? 'always' : 'no' },
          },
          NetworkingConfig: { EndpointsConfig: { [nameOf('net')]: { Aliases: [name] } } },
        });
        await container.start();
      }
    });
  }

  async function remove(): Promise<void> {
    for (const name of names)
      await engine.find('remove a container', (docker) =>
        docker.getContainer(nameOf(name)).remove({ force: true }),
      );
    await engine.attempt('remove the network', (docker) => docker.getNetwork(nameOf('net')).remove());
  }

  /** How far the Date header of the first server is ahead, to the nearest 30 seconds, which is what `inject clock` sets it back by. */
  async function aheadSeconds(): Promise<number> {
    const { NetworkSettings } = await engine.attempt('look', (docker) =>
      docker.getContainer(nameOf('db1')).inspect(),
    );
    const address = NetworkSettings.Networks[nameOf('net')]?.IPAddress;
    const reply = await fetch(`http://${address}:7000/alive`).catch(() => undefined);
    return 30 * Math.round((Date.parse(reply?.headers.get('date') ?? '') - Date.now()) / 30_000) + 0;
  }

  const state = () => Promise.all(names.map((name) => stateOf(engine, nameOf(name))));
  const flags = [...place, ...store, '--rate', '40'];
  return { mark, nameOf, place, flags, start, remove, state, aheadSeconds };
}

/** What a test must not change: settings, state, rules, and the containers beside it. */
export async function stateOf(engine: Engine, name: string) {
  return engine.attempt('look at a container', async (docker) => {
    const { Id, Image, HostConfig, Config, State } = await docker.getContainer(name).inspect();
    const looking = await docker.createContainer({
      Image,
      User: '0:0',
      Entrypoint: ['sh', '-c', 'iptables -S; tc qdisc show dev eth0'],
      Tty: true,
      HostConfig: { NetworkMode: `container:${Id}`, CapAdd: ['NET_ADMIN'] },
    });
    await looking.start();
    await looking.wait();
    const rules = (await looking.logs({ stdout: true, stderr: true })).toString('utf8');
    await looking.remove();
    const beside = await docker.listContainers({
      all: true,
      filters: { name: [helperPrefix + Id.slice(0, 12)] },
    });
    return { HostConfig, Config, status: State.Status, rules, beside: beside.length };
  });
}
