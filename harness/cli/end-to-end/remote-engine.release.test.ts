// Clients reach the store under test and nothing else, although the machine that runs the test has other servers at the same
// addresses. That machine, the laptop, is a network namespace beside the host of a private engine.

import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import {
  lacksPrivateEngine,
  type PrivateEngine,
  startPrivateEngine,
} from '../../../docker/private-engine.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { probePort } from '../../network/helper/protocol.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';

const testdata = (name: string): string => fileURLToPath(new URL(`testdata/${name}`, import.meta.url));
const [hostAddress, containerAddress] = ['198.18.0.1', '198.18.1.2'];
const onLaptop = ['nsenter', '--net=/run/netns/laptop'];
const [remote, tunnel] = [`${hostAddress}:2375`, '127.0.0.1:2375'];
const short = ['--nemesis', 'none', '--time-limit', '3s', '--rate', '30', ...patient];
const inDocker = ['--env', 'docker', '--nodes', '1'];
const store = ['--system', testdata('one-writer-client.mjs'), '--client-port', '7000'];
const attached = (container: string): string[] => [
  '--env',
  'containers',
  '--nodes',
  container,
  ...store,
  '--yes',
];

/** The laptop has the address of `db` too, and takes the ports that the engine would publish to its own port 7000. */
const setUp = (image: string): string => `
  ip netns add laptop
  ip link add uplink type veth peer name eth0 netns laptop
  ip address add ${hostAddress}/24 dev uplink
  ip link set uplink up
  ip -n laptop address add 198.18.0.2/24 dev eth0
  ip -n laptop address add ${containerAddress}/32 dev lo
  ip -n laptop link set eth0 up
  ip -n laptop link set lo up
  ${onLaptop.join(' ')} iptables -t nat -A OUTPUT -d 127.0.0.1 -p tcp --dport 32768:60999 -j REDIRECT --to-ports 7000
  docker network create --subnet 198.18.1.0/24 store
  start() {
    docker run --detach --hostname db1 --network store --entrypoint node "$@" ${image} \\
      --input-type=module -e "$(cat '${testdata('one-writer.mjs')}')"
  }
  start --name db --ip ${containerAddress} --publish 7000:7000
  start --name unpublished`;

let engine: PrivateEngine;

/** Starts a server for one test. Returns a function that stops it, and gives what it has printed. */
async function serve(place: readonly string[], script: string, ...args: string[]) {
  const server = engine.start([...place, process.execPath, testdata(`engines/${script}`), ...args]);
  const stop = async (): Promise<string> => {
    server.stdin.end();
    return (await server).all;
  };
  onTestFinished(async () => {
    await stop();
  });
  await once(server.stdout, 'data');
  return stop;
}

async function testFromLaptop(engineAddress: string, flags: readonly string[]) {
  await using directory = await workplace();
  await serve(engineAddress === remote ? [] : onLaptop, 'relay.mjs', engineAddress, engine.socket);
  const command = [process.execPath, scriptPath('harness/cli/main.ts'), 'test', 'register'];
  return await engine.start([...onLaptop, ...command, ...flags, ...short], {
    cwd: directory.path,
    env: { DOCKER_HOST: `tcp://${engineAddress}` },
  });
}

await describeDocker('an engine on another machine', (shared) => {
  describe.skipIf(lacksPrivateEngine('an engine on another machine'))('with a store', () => {
    beforeAll(async () => {
      engine = await startPrivateEngine(shared);
      await engine.shell(setUp(engine.baseImage));
    }, 600_000);
    afterAll(() => engine?.[Symbol.asyncDispose]());

    it.each([
      ['running containers', attached('db')],
      ['containers of its own', inDocker],
    ])('tests %s through their published ports', async (_, flags) => {
      const stopBystander = await serve(onLaptop, 'bystander.mjs', '7000', `${probePort}`);
      const { exitCode, all } = await testFromLaptop(remote, flags);
      expect(await stopBystander()).toBe('listening');
      expect(exitCode, all).toBe(exitCodes.valid);
    });

    it.each([
      ['a port that is not published', remote, attached('unpublished'), 'the port is not published'],
      ['a local server on the published port', tunnel, attached('db'), '127.0.0.1:7000 do not arrive'],
      ['a local server on a port of its own containers', tunnel, inDocker, `tcp://${tunnel} is a tunnel`],
    ])('refuses %s', async (_, engineAddress, flags, reason) => {
      const stopBystander = await serve(onLaptop, 'bystander.mjs', '7000', `${probePort}`);
      const { exitCode, all } = await testFromLaptop(engineAddress, flags);
      expect(await stopBystander()).toBe('listening');
      expect(all.replaceAll(/\s+/g, ' ')).toContain(reason);
      expect(exitCode).toBe(exitCodes.harnessFailure);
    });

    it('tests a running container through a tunnel that forwards its port', async () => {
      await serve(onLaptop, 'relay.mjs', '127.0.0.1:7000', `${hostAddress}:7000`);
      const { exitCode, all } = await testFromLaptop(tunnel, attached('db'));
      expect(exitCode, all).toBe(exitCodes.valid);
    });
  });
});
