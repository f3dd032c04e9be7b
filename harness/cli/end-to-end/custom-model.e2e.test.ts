// A workload with a custom model, on real nodes. The guide's test runs one in the simulator.

import { appendFile, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';

/** A number may be claimed once. With the setting `refuse`, the store refuses every claim. */
const files: Readonly<Record<string, string>> = {
  'server.mjs': `
    import { createServer } from 'node:http';
    const [address, refuse] = process.argv.slice(2);
    const claimed = new Set();
    createServer(({ url }, response) => {
      response.end(String(refuse === 'false' && !claimed.has(url)));
      claimed.add(url);
    }).listen(Number(address.split(':')[1]), address.split(':')[0]);`,
  'store.mjs': `
    const acquire = async ({ url }, { key }, signal) => (await fetch(url + '/' + key, { signal })).json();
    export default {
      name: 'claims',
      settings: { refuse: [false, true] },
      start: ({ listen, settings }) =>
        [process.execPath, import.meta.dirname + '/server.mjs', listen.client, String(settings.refuse)],
      objects: { claims: { acquire } },
    };`,
  'tests/model.mjs': `
    export default {
      keyed: true,
      init: () => false,
      step: (isClaimed, call, result) => (result?.returned === isClaimed ? [] : { ok: true, state: true }),
    };`,
  'tests/claims.mjs': `
    export default ({ fromFunction }) => ({
      object: 'claims',
      generator: fromFunction((n) => ({ f: 'acquire', key: 'k' + (n >> 1), value: n })),
      checker: { checker: 'linearizable', model: './model.mjs' },
    });`,
};

async function testClaims(place: Workplace, refuse: boolean) {
  await mkdir(join(place.path, 'tests'));
  for (const [name, text] of Object.entries(files)) await writeFile(join(place.path, name), text);
  const flags = `--system ./store.mjs --settings refuse=${refuse} --nodes 1 --nemesis none --time-limit 1s --rate 20 --op-timeout 60s`;
  const { exitCode } = await place.start('test', './tests/claims.mjs', ...flags.split(' '));
  const runs = join(place.path, 'faultline-runs/claims-claims');
  const name = (await readdir(runs)).find((each) => /^\d/.test(each)) ?? '';
  return { exitCode, run: join(runs, name) };
}

it('a store that refuses every call is invalid, also in a later check', async () => {
  await using place = await workplace();
  const { exitCode, run } = await testClaims(place, true);
  expect(exitCode).toBe(1);
  expect((await place.start('check', run)).exitCode).toBe(1);
});

it('a correct store is valid, and a changed model runs only when the user names it', async () => {
  await using place = await workplace();
  const { exitCode, run } = await testClaims(place, false);
  expect(exitCode).toBe(0);
  const lines = (await readFile(join(run, 'history.jsonl'), 'utf8')).split('\n');
  expect(lines.filter((line) => line.includes('"acquire"') && /"type":"(info|fail)"/.test(line))).toEqual([]);
  expect((await place.start('check', run)).exitCode).toBe(0);

  await appendFile(join(place.path, 'tests/model.mjs'), '\nconsole.log("the changed model ran");');
  const refused = await place.start('check', run);
  expect(refused.exitCode).toBe(2);
  expect(refused.stdout).toMatch(/model\.mjs has changed since the run[^]*--model \S+model\.mjs/);
  expect(refused.stdout).not.toContain('the changed model ran');
  expect((await place.start('check', run, '--model', './tests/model.mjs')).exitCode).toBe(0);
});
