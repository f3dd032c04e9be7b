// Commands on a machine that cannot simulate, which a process imitates by reporting macOS as its platform.

import { appendFile, cp, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { configFile } from '../../templates/config-file.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';

async function project(fuzz = ''): Promise<Workplace> {
  const place = await workplace();
  await cp(join(import.meta.dirname, 'testdata/mailer'), place.path, { recursive: true });
  await writeFile(
    join(place.path, 'mac.cjs'),
    "Object.defineProperty(process, 'platform', { value: 'darwin' });",
  );
  const config = `export default { fuzz: { system: './store.mjs', nodes: 1, ${fuzz} } };`;
  await writeFile(join(place.path, 'faultline.config.mjs'), config);
  return place;
}

const onMac = { NODE_OPTIONS: '--require ./mac.cjs', HABITS: 'none' };
const withoutDocker = { ...onMac, DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ');

it.each(['', "environment: 'sim'"])(
  'a gate with the fuzz entry {%s} is unknown before it starts',
  async (fuzz) => {
    await using place = await project(fuzz);
    const { exitCode, stdout } = await place.startWith(withoutDocker, 'gate');
    expect(oneLine(stdout)).toMatch(
      /\bUNKNOWN: the gate needs the simulator, which cannot run here .* Reason: .* darwin .* tried Docker instead, which also failed: no Docker engine/,
    );
    expect(stdout.match(/Reason:/g)).toHaveLength(1);
    expect(exitCode).toBe(exitCodes.unknown);
    const gate = JSON.parse(await readFile(join(place.path, 'faultline-runs/gate/latest/gate.json'), 'utf8'));
    expect([gate.verdict.conclusion, gate.campaign]).toEqual(['unknown', undefined]);
  },
);

it("the tutorial's gate does not fall back on real time", async () => {
  await using place = await project();
  await writeFile(join(place.path, 'faultline.config.mjs'), configFile({ system: './store.mjs' }, true));
  const { stdout, stderr } = await place.startWith(withoutDocker, 'gate', '--dry-run');
  expect(stdout).toContain('--env sim');
  expect(stderr).toContain('this gate cannot run here');
});

it('a gate without a project refuses, and init writes its workflow at the root', async () => {
  await using place = await workplace();
  await mkdir(join(place.path, '.git'));
  await mkdir(join(place.path, 'store'));
  expect(await place.start('gate')).toMatchObject({ exitCode: exitCodes.usage, stdout: '' });
  const init = [scriptPath('harness/cli/main.ts'), 'init', '--object', 'register', '--ci', 'github'];
  await execa(process.execPath, init, { cwd: join(place.path, 'store') });
  const workflow = await readFile(join(place.path, '.github/workflows/faultline.yml'), 'utf8');
  expect(workflow).toMatch(/working-directory: store\n[^]* store\/faultline-runs\/gate\n/);
  const { exitCode, stderr } = await place.start('gate', '--fuzz', '5m');
  expect([exitCode, stderr]).toEqual([
    exitCodes.usage,
    expect.stringContaining('store/faultline.config.mjs'),
  ]);
});

/** A server that says what it finds, and leaves a file and a socket in its data directory. */
const lookingAround = `const [host, port] = process.argv[2].split(':');
let root = 'granted';
try { process.setuid(0); } catch { root = 'refused'; }
console.log(require('tool') + ', a user named ' + require('os').userInfo().username + ', root is ' + root);
require('fs').writeFileSync(process.argv[3] + '/kept', '');
require('net').createServer().listen(process.argv[3] + '/' + Math.random().toString().slice(2, 8));
require('http').createServer((_, reply) => reply.end('1')).listen(port, host);`;

await describeDocker('with a Docker engine', () => {
  const flags = '--env sim --nodes 1 --nemesis kill --rate 20 --seed 1 --time-limit 3s'.split(' ');

  it('a simulation runs in a container, with the same variables, files and exit code', {
    timeout: 900_000,
  }, async () => {
    await using place = await project();
    const test = await place.startWith(
      { ...onMac, HABITS: 'wedges' },
      'test',
      'actions',
      '--system',
      './store.mjs',
      ...flags,
    );
    expect(test.stderr).toContain('Running in a container');
    expect(test.stdout).toMatch(/^INVALID: n1 did not come back/);
    expect(test.exitCode).toBe(exitCodes.violation);
    expect((await place.start('check', 'faultline-runs/latest')).exitCode).toBe(exitCodes.violation);
    const left = await execa('docker', ['ps', '--all', '--quiet', '--filter', `volume=${place.path}`]);
    expect(left.stdout).toBe('');
  });

  it("a Mac's user has a name and no privileges there, and its packages have their Linux builds", {
    timeout: 900_000,
  }, async () => {
    await using place = await project();
    const write = async (path: string, content: object | string): Promise<void> => {
      await mkdir(dirname(join(place.path, path)), { recursive: true });
      await writeFile(
        join(place.path, path),
        typeof content === 'string' ? content : JSON.stringify(content),
      );
    };
    await write('build/package.json', { name: 'tool-linux', version: '1.0.0', os: ['linux'] });
    await write('build/index.js', "module.exports = 'the Linux build';");
    await execa('npm', ['pack', './build'], { cwd: place.path });
    const optionalDependencies = {
      'tool-mac': '1.0.0',
      'tool-linux': `file:${place.path}/tool-linux-1.0.0.tgz`,
    };
    await write('node_modules/tool/package.json', { name: 'tool', version: '1.0.0', optionalDependencies });
    await write('node_modules/tool/index.js', 'module.exports = require(`tool-${process.platform}`);');
    await write('node_modules/tool-mac/package.json', { version: '1.0.0', os: ['darwin'] });
    await write('server.cjs', lookingAround);
    await write(
      'mac.mjs',
      `export default { name: 'mac', actions: { ask: ({ url }) => fetch(url) },
        start: ({ listen, data }) => ['node', import.meta.dirname + '/server.cjs', listen.client, data] };`,
    );
    if (process.getuid?.() === 0)
      await appendFile(join(place.path, 'mac.cjs'), 'process.getuid = process.getgid = () => 501;');
    await mkdir(join(place.path, 'state/faultline/started'), { recursive: true });
    await execa('chmod', ['-R', 'a+rwX', place.path]);
    const variables = { ...onMac, XDG_STATE_HOME: join(place.path, 'state') };
    const test = await place.startWith(variables, 'test', 'actions', '--system', './mac.mjs', ...flags);
    expect(test.stdout, test.stderr).toMatch(/^VALID/);
    const log = await readFile(join(place.path, 'faultline-runs/latest/nodes/n1/log.txt'), 'utf8');
    expect(log).toMatch(/^the Linux build, a user named (?!root)\S+, root is refused/);
    expect(await readdir(join(place.path, 'faultline-runs/latest/nodes/n1/data'))).toEqual(['kept']);
    expect(await readdir(join(place.path, 'node_modules/tool'))).toEqual(['index.js', 'package.json']);
  });

  it('a store for another platform gets one message, and no finding', { timeout: 900_000 }, async () => {
    await using place = await project();
    await writeFile(join(place.path, 'server'), Buffer.from('cffaedfe0c000001', 'hex'), { mode: 0o755 });
    const adapter =
      "import store from './store.mjs'; export default { ...store, start: () => [import.meta.dirname + '/server'] };";
    await writeFile(join(place.path, 'mac.mjs'), adapter);
    const { exitCode, stderr } = await place.startWith(
      onMac,
      'fuzz',
      '--system',
      './mac.mjs',
      '--nodes',
      '1',
    );
    expect(stderr).toMatch(/mac.mjs does not start there .* for Linux/);
    expect(exitCode).toBe(exitCodes.harnessFailure);
    const [, run = ''] = /The run is in (.*)/.exec(stderr) ?? [];
    expect(await readdir(run)).toContain('report.html');
  });
});
