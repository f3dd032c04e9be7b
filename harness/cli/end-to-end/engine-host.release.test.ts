// What a test in Docker does to the engine's host, which is that of a private engine.

import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import {
  lacksPrivateEngine,
  newerDocker,
  type PrivateEngine,
  startPrivateEngine,
} from '../../../docker/private-engine.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';

const faultline = [process.execPath, scriptPath('harness/cli/main.ts')];
const isComposeMissing = await lacksCompose('IPv6 in a Compose project');

/** Without link-local addresses, whose routes would appear only after a while. */
const addUplink = `
  ip link add uplink type veth peer name router
  for link in uplink router; do ip link set $link addrgenmode none; ip link set $link up; done
  ip address add 198.18.0.2/24 dev uplink
  ip address add fd00:18::2/64 dev uplink nodad
  ip route add default via 198.18.0.1
  ip -6 route add default via fd00:18::1`;

/**
 * Read-only parameters are statistics, such as the number of tracked connections. The firewall is listed without counters, and
 * without the empty chains that appear when a table is first used.
 */
const listings = {
  sysctls: 'find /proc/sys/net -type f -perm -0600 | sort | xargs grep -sH . || true',
  links: 'ip -brief address',
  routes: 'ip -4 route show table all; ip -6 route show table all; ip -4 rule; ip -6 rule',
  firewall: `for program in iptables ip6tables; do
    for table in raw mangle nat filter; do $program -t $table -S | sed "s/^/$program $table /"; done
  done`,
};

async function stateOf(engine: PrivateEngine): Promise<Record<string, readonly string[]>> {
  const state: Record<string, readonly string[]> = {};
  for (const [name, script] of Object.entries(listings))
    state[name] = (await engine.shell(script)).split('\n');
  return state;
}

/** The arguments of the README's first command that uses Docker. */
function readmeTest(): readonly string[] {
  const readme = readFileSync(scriptPath('../README.md'), 'utf8').replaceAll('\\\n', ' ');
  const [, argv = ''] = /^\$ npx faultline (test .*--env docker.*)$/m.exec(readme) ?? [];
  return argv.split(/\s+/);
}

/** A store that starts only if its name has an IPv6 address. */
const ipv6Project = (image: string): Record<string, string> => ({
  'compose.json': JSON.stringify({
    services: { db: { image, entrypoint: ['node', '-e', ipv6Store] } },
    networks: { default: { enable_ipv6: true } },
  }),
  'store.mjs': `export default {
    name: 'ipv6',
    compose: './compose.json',
    clients: 'db:7000',
    read: async ({ url }, key, signal) => (await fetch(url + '/' + key, { signal })).json(),
    write: async ({ url }, key, value, signal) => void (await fetch(url + '/' + key + '/' + value, { signal })),
  };`,
});

const ipv6Store = `const values = {};
  const server = http.createServer(({ url }, response) => {
    const [, key, value] = url.split('/');
    if (value !== undefined) values[key] = value;
    response.end(values[key] ?? 'null');
  });
  dns.resolve6('db', (error) => (error ? process.exit(1) : server.listen(7000)));`;

await describeDocker("the engine's host", (shared) => {
  describe.skipIf(lacksPrivateEngine("the engine's host"))('without IPv6 forwarding', () => {
    let engine: PrivateEngine;
    beforeAll(async () => {
      engine = await startPrivateEngine(shared);
      await engine.shell(addUplink);
      if (newerDocker === undefined) return;
      const [version = '', store] = (
        await engine.shell("docker info --format '{{.ServerVersion}}\n{{.DriverStatus}}'")
      ).split('\n');
      process.stderr.write(`\nDocker ${version}\n\n`);
      expect(Number.parseInt(version, 10)).toBeGreaterThanOrEqual(28);
      expect(store).toContain('io.containerd.snapshotter');
    }, 600_000);
    afterAll(() => engine?.[Symbol.asyncDispose]());

    it("has the same sysctls, routes and firewall after the README's test", async () => {
      await using directory = await workplace();
      const before = await stateOf(engine);
      expect(before['sysctls']).toContain('/proc/sys/net/ipv6/conf/all/forwarding:0');
      const { exitCode, all } = await engine.start([...faultline, ...readmeTest(), ...patient], {
        cwd: directory.path,
      });
      expect(exitCode, all).toBe(exitCodes.valid);
      expect(all).toMatch(/^VALID: .* partitions?, .* kills? and .* clock faults?/m);
      expect(await stateOf(engine)).toEqual(before);
    });

    // Last, because the engine then turns forwarding on.
    it.skipIf(isComposeMissing)('gives IPv6 to a Compose project that asks for it', async () => {
      await using directory = await workplace();
      for (const [name, text] of Object.entries(ipv6Project(engine.baseImage)))
        await writeFile(join(directory.path, name), text);
      const flags = ['--system', './store.mjs', '--env', 'docker', '--nemesis', 'none', '--time-limit', '3s'];
      const { exitCode, all } = await engine.start(
        [...faultline, 'test', 'register', ...flags, '--rate', '30', ...patient],
        { cwd: directory.path },
      );
      expect(exitCode, all).toBe(exitCodes.valid);
    });
  });
});
