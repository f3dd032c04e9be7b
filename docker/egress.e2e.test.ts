// The only outside host in these tests is a container that they start, and that is not a node.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Node } from '../harness/core/environment.ts';
import { emptyResolverAddress, probePort } from '../harness/network/helper/protocol.ts';
import type { DockerEnvironment } from './docker-environment.ts';
import { helperImage } from './images/helper-image.fixture.ts';
import { describeDockerWithIpv6 } from './ipv6-engine.fixture.ts';
import { dockerEnvironment } from './provider.ts';

const signal = new AbortController().signal;
const listen = `const udp = dgram.createSocket('udp6', (text, from) => udp.send(text, from.port, from.address));
udp.bind(9000, () => net.createServer((socket) => socket.destroy()).listen(9000, () => console.log('listening')))`;
const tcp = (host: string, port = 9000) => `net.connect(${port}, '${host}', () => end()).on('error', end)`;
const udp = (host: string) =>
  `dgram.createSocket('udp4', () => end()).send('x', 9000, '${host}', (error) => error && end(error))`;

function attempt(node: Node | undefined, code: string): Promise<string> | undefined {
  const end = "const end = (error) => { console.log(error?.code ?? 'reached'); process.exit(); };";
  return node?.run?.({ argv: ['node', '-e', end + code] }, 60_000);
}

await describeDockerWithIpv6('routes out of the run', import.meta.filename, (engine) => {
  async function start(egress: true | undefined, hasContainers: boolean) {
    const { name: image } = await helperImage(engine);
    const directory = await mkdtemp(join(tmpdir(), 'faultline-egress-'));
    const images = [image];
    const environment = (await dockerEnvironment().up({
      nodes: ['a', 'b'],
      ports: ['client'],
      software: {
        images,
        ...(hasContainers && { containers: { a: { images, isInternal: true }, b: { images } } }),
      },
      ...(egress && { egress }),
      directory,
      signal,
      onUnexpectedExit: () => {},
    })) as DockerEnvironment;
    onTestFinished(async () => {
      await environment[Symbol.asyncDispose]();
      await rm(directory, { recursive: true });
    }, 120_000);
    const { HostConfig, Config } = await engine.attempt('inspect a helper', (docker) =>
      docker.getContainer(environment.helpers[0]?.container ?? '').inspect(),
    );
    const { NetworkMode = '' } = HostConfig;
    // The run's labels get it removed with the run.
    const listener = await engine.attempt('create the listener', (docker) =>
      docker.createContainer({
        Image: image,
        Labels: Config.Labels,
        Entrypoint: ['node', '-e', listen],
        HostConfig: { NetworkMode },
      }),
    );
    await listener.start();
    await vi.waitUntil(async () => String(await listener.logs({ stdout: true })).includes('listening'), {
      timeout: 60_000,
      interval: 200,
    });
    const { IPAddress: v4 = '', GlobalIPv6Address: v6 = '' } =
      (await listener.inspect()).NetworkSettings.Networks[NetworkMode] ?? {};
    return { environment, v4, v6, upstreams: HostConfig.Dns };
  }

  it('confines an internal service, and leaves the other its route', async () => {
    const { environment, v4, v6, upstreams } = await start(true, true);
    expect(v6, 'no service asks for IPv6').toBe('');
    const [a, b] = environment.nodes;
    expect(await attempt(b, tcp(v4))).toBe('reached');
    expect(await attempt(b, udp(v4))).toBe('reached');
    expect(await attempt(a, tcp(v4))).toBe('ECONNREFUSED');
    expect(await attempt(a, udp(v4))).toBe('EPERM');
    expect(await attempt(a, tcp('b', probePort))).toBe('reached');
    // First, so that the lookup cannot reach a real DNS server.
    expect(upstreams).toEqual([emptyResolverAddress]);
    expect(await attempt(a, "dns.lookup('database.invalid', end)")).toBe('ENOTFOUND');
  }, 600_000);

  it('confines all nodes by default, also after a heal', async () => {
    const { environment, v4, v6, upstreams } = await start(undefined, false);
    await environment.net.heal();
    const [, b] = environment.nodes;
    expect(await environment.blockedNodes()).toEqual([]);
    expect(v6, 'the host forwards IPv6, so the network has it').toMatch(/^fd/);
    for (const host of [v4, v6]) expect(await attempt(b, tcp(host))).toBe('ECONNREFUSED');
    for (const host of Object.values(environment.helpers[0]?.addresses ?? {}))
      expect(await attempt(b, tcp(host, probePort))).toBe('reached');
    expect(await environment.blockedNodes()).toEqual(['b']);
    // First, so that the lookup cannot reach a real DNS server.
    expect(upstreams).toEqual([emptyResolverAddress]);
    await attempt(environment.nodes[0], "dns.lookup('database.invalid', end)");
    expect(await environment.blockedNodes()).toEqual(['a', 'b']);
  }, 600_000);
});
