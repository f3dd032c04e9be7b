import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { realTime } from '../../harness/core/time/run-time.ts';
import { probePort } from '../../harness/network/helper/protocol.ts';
import type { DockerEnvironment } from '../docker-environment.ts';
import type { DockerNode } from '../docker-node.ts';
import { describeDocker } from '../engine.fixture.ts';
import { dockerEnvironment } from '../provider.ts';
import type { CaptureTap } from './capture-tap.ts';
import { Recording } from './recording.ts';
import { streamsOf } from './traffic.fixture.ts';

const serve = (clientPort: number) => `
  const udp = dgram.createSocket('udp6', (_, from) => udp.send('got it', from.port, from.address));
  const tcp = net.createServer({ allowHalfOpen: true }, (socket) => socket.resume().on('end', () => socket.end('thanks')));
  udp.bind(9000, () => tcp.listen(9000, () => http.createServer((_, reply) => reply.end('hello')).listen(${clientPort})));`;

/** Large enough for segmentation offload, and for fragments. */
const talk = (hosts: readonly string[]) => `(async () => {
  const text = Array.from({ length: 50000 }, (_, i) => i).join();
  const ask = async (host, text) => {
    const udp = dgram.createSocket('udp' + net.isIP(host));
    udp.send(text, 9000, host);
    await events.once(udp, 'message');
    udp.close();
  };
  for (const host of ${JSON.stringify(hosts)}) {
    await events.once(net.connect(${probePort}, host).end('probe').resume(), 'close');
    await events.once(net.connect(9000, host).end(text).resume(), 'close');
    await ask(host, text.slice(0, 5000));
  }
})()`;
const text = Array.from({ length: 50_000 }, (_, i) => i).join();

/** In this test, each checkpoint says that the clock was set, so that only their arrivals order the packets. */
function announceSteps(): void {
  const add = Reflect.get(Recording.prototype, 'add');
  const spy = vi.spyOn(Recording.prototype, 'add').mockImplementation(function (
    this: Recording,
    node,
    record,
  ) {
    add.call(this, node, 'bytes' in record ? record : { ...record, wasClockSet: true });
  });
  onTestFinished(() => spy.mockRestore());
}

await describeDocker('the packet capture', () => {
  it.each(['steady', 'set'])(
    'records the starts of nodes and only the traffic between them (clock: %s)',
    async (clock) => {
      if (clock === 'set') announceSteps();
      const directory = await mkdtemp(join(tmpdir(), 'faultline-capture-'));
      const environment = (await dockerEnvironment().up({
        nodes: ['a', 'b'],
        ports: ['client'],
        directory,
        signal: new AbortController().signal,
        onUnexpectedExit: () => {},
      })) as DockerEnvironment;
      onTestFinished(async () => {
        await environment[Symbol.asyncDispose]();
        await rm(directory, { recursive: true });
      }, 120_000);
      const [a, b] = environment.nodes as [DockerNode, DockerNode];
      const hosts = Object.values(environment.helpers[1]?.addresses ?? {});
      const tap = environment.trafficTap as CaptureTap;
      await tap.start(2 ** 24);

      const clientPort = b.listen('client').port;
      const server = { argv: ['node', '-e', serve(clientPort)] };
      await b.start(server);
      await vi.waitUntil(async () => (await b.listeningPorts()).includes(clientPort), 60_000);
      const { host, port } = b.endpoint('client');
      expect(await (await fetch(`http://${host}:${port}`)).text()).toBe('hello');
      await a.run({ argv: ['node', '-e', talk(hosts)] }, 60_000);
      const receivedBy = realTime.now();
      await b.signal('SIGKILL');
      await b.start(server);
      await tap.flush();

      const events = tap.take();
      const start = { kind: 'start', node: 'b' };
      expect([events[0], events.at(-1)]).toMatchObject([start, start]);
      expect(streamsOf(events)).toEqual(
        hosts.flatMap(() => [
          { from: 'a', to: 'b', text, isClosed: true },
          { from: 'b', to: 'a', text: 'thanks', isClosed: true },
        ]),
      );
      const datagrams = events.filter((event) => event.kind === 'send-datagram');
      expect(datagrams.map(({ to, bytes }) => `${to}: ${bytes.toString()}`)).toEqual(
        hosts.flatMap(() => [`b: ${text.slice(0, 5000)}`, 'a: got it']),
      );
      expect(datagrams.at(-1)?.time).toBeLessThan(receivedBy);
    },
    600_000,
  );
});
