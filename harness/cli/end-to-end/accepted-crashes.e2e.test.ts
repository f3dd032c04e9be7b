// An entry in `expectedViolations` accepts the crash with its signature, and no other.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { workplace } from './compiled-tool.fixture.ts';

const server = `
  require('net').createServer((socket) => socket.destroy()).listen(process.argv[2]);
  if (process.argv[3] === 'true')
    setTimeout(() => {
      require('fs').writeSync(2, '[ERROR] the index is damaged\\n[ERROR] Aborting\\n');
      process.kill(process.pid, 'SIGABRT');
    }, 1500);`;

const adapter = `
  const data = new Map();
  export default {
    name: 'aborting',
    start: ({ port, isNew }) => [process.execPath, import.meta.dirname + '/server.cjs', String(port), String(isNew)],
    connect: (node) => node,
    read: (_, key) => data.get(key),
    write: (_, key, value) => void data.set(key, value),
  };`;

const crash = {
  workload: 'register',
  system: './store.mjs',
  environment: 'sim',
  nodes: 1,
  nemesis: ['none'],
  rate: 20,
  timeLimitMs: 3_000,
};

it.skipIf(process.platform !== 'linux')(
  'an entry for a silent abort does not cover one that logs its cause',
  { timeout: 120_000 },
  async () => {
    await using place = await workplace();
    await writeFile(join(place.path, 'server.cjs'), server);
    await writeFile(join(place.path, 'store.mjs'), adapter);
    async function gate(entry: object) {
      const config = { tests: { crash }, expectedViolations: [entry] };
      await writeFile(join(place.path, 'gate.json'), JSON.stringify(config));
      return place.start('gate', '--config', 'gate.json');
    }

    const known = { signature: 'crash: SIGABRT', reason: 'ticket 1', until: '2999-01-01' };
    const { stdout, exitCode } = await gate(known);
    expect(stdout).toContain('the expected violation "ticket 1" does not cover crash: [ERROR] Aborting');
    expect(exitCode).toBe(exitCodes.violation);

    const [, printed = ''] = /add to expectedViolations: (.*)/.exec(stdout) ?? [];
    expect(JSON.parse(printed)).toEqual({
      signature: 'crash: [ERROR] Aborting',
      reason: 'known bug',
      until: expect.stringMatching(/^20\d\d-\d\d-\d\d$/),
    });
    const accepted = await gate(JSON.parse(printed));
    expect(accepted.exitCode, accepted.stdout).toBe(exitCodes.valid);
  },
);
