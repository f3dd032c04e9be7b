import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { root } from '../../repository/documents.fixture.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { workplace } from './compiled-tool.fixture.ts';

const place = await workplace();
afterAll(() => place[Symbol.asyncDispose]());

async function write(files: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(place.path, name)), { recursive: true });
    await writeFile(join(place.path, name), text);
  }
}

await place.start('init');
await write({
  'package.json': '{ "type": "commonjs" }',
  'node_modules/typescript/index.js': "throw new Error('the compiler of the project was loaded');",
  'lib/types.ts': 'export interface Named { name: string }\nexport enum Word { First = "typed" }',
  'lib/index.ts': 'export const dash: string = "-";',
  'lib/legacy.cts':
    'const path = require("node:path");\nenum E { Name = "a/cjs" }\nmodule.exports = path.basename(E.Name);',
  'lib/name.ts': `
    import { Named, Word } from './types.js';
    import { dash } from '.';
    import legacy from './legacy.cts';
    namespace Parts { export let all: string[] = [Word.First, legacy]; }
    const upper = (method: () => string) => function (this: unknown) { return method.call(this).toUpperCase(); };
    class Part implements Named {
      constructor(readonly name: string) {}
      @upper text() { return this.name; }
    }
    { using _ = { [Symbol.dispose]: () => Parts.all.push(new Part('store').text()) }; }
    export const name = Parts.all.join(dash);`,
});

const adapter = (from: string): string =>
  `import { name } from '${from}';\nimport store from './store.mjs';\nexport default { ...store, name };`;

const briefly = '--time-limit 1s --overtime 60s';

async function test(file: string, flags: string) {
  const env = { NODE_OPTIONS: '--pending-deprecation --throw-deprecation' };
  const words = `test register --system ./${file} --nodes 1 --nemesis none ${flags}`.split(' ');
  const { exitCode, stdout, stderr } = await place.startWith(env, ...words);
  return { exitCode, output: stdout + stderr };
}

it('loads all of TypeScript without the compiler of the project, and runs an unused import as Node.js itself would', async () => {
  await write({
    'lib/effect.ts': "console.log('the effect ran');\nexport const unused = 1;",
    'adapter.ts': `import { unused } from './lib/effect.ts';\nimport { Only } from 'only-types';\n${adapter('./lib/name')}`,
  });
  const { exitCode, output } = await test('adapter.ts', briefly);
  expect(output).toContain('typed-cjs-STORE');
  expect(output).not.toContain('Warning');
  expect(output).toContain('the effect ran');
  expect(exitCode).toBe(exitCodes.valid);
});

it('names the line of an error as it is in the source', async () => {
  await write({ 'throws.mts': 'interface A {\n  a: 1;\n}\nenum B { C }\n\nthrow new Error("no");' });
  const { exitCode, output } = await test('throws.mts', briefly);
  expect(output).toContain('throws.mts:6: cannot be loaded: Error: no');
  expect(exitCode).toBe(exitCodes.usage);
});

it.skipIf(!canSimulate())(
  "in the simulator, loads TypeScript from a JavaScript adapter, and a node finds the project's packages and tsconfig.json from its directory",
  { timeout: 200_000 },
  async () => {
    await write({
      'tsconfig.json': '{ "compilerOptions": { "strict": true } }',
      'node_modules/loader/package.json': '{ "type": "module", "main": "index.js" }',
      'node_modules/loader/index.js': `
        import { existsSync, readFileSync } from 'node:fs';
        let path = 'tsconfig.json';
        while (!existsSync(path)) path = '../' + path;
        const read = (file) => JSON.parse(readFileSync(file, 'utf8'));
        if (!read(read(path).extends).compilerOptions.strict) process.exit(1);`,
      'preload.mjs': `
        import { name } from './lib/name.ts';
        import store from './store.mjs';
        export default { ...store, name, start: (node) => store.start(node).toSpliced(1, 0, '--import', 'loader') };`,
    });
    const { exitCode, output } = await test('preload.mjs', '--env sim --seed 1 --time-limit 1s --rate 20');
    expect(output).toContain('VALID: typed-cjs-STORE is linearizable');
    expect(output).not.toContain('Warning');
    expect(exitCode).toBe(exitCodes.valid);
  },
);

it("lets tsx compile first, in a gate's worker and in its simulation", { timeout: 200_000 }, async () => {
  const only = {
    workload: 'register',
    system: './decorated.mts',
    nodes: 1,
    nemesis: [],
    rate: 20,
    seeds: [1],
    timeLimitMs: 1000,
  };
  await symlink(join(root, 'node_modules/tsx'), join(place.path, 'node_modules/tsx'));
  await write({
    'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true } }',
    'tsx.json': JSON.stringify({
      tests: { only: { ...only, environment: canSimulate() ? 'sim' : 'local' } },
    }),
    'lib/common.ts': "import { dash } from './index.ts';\nexport const prefix = typeof __dirname + dash;",
    'decorated.mts': `
      import { equal } from 'node:assert';
      import { prefix } from './lib/common.ts';
      import store from './store.mjs';
      const prefixed = (_class: object, name: string, method: PropertyDescriptor) => { method.value = () => prefix + name; };
      class Client { @prefixed mode() {} }
      equal(new Client().mode(), 'string-mode');
      export default store;`,
  });
  const argv = ['--import', 'tsx', scriptPath('harness/cli/main.ts'), 'gate', '--config', 'tsx.json'];
  const { exitCode, all } = await execa(process.execPath, argv, {
    cwd: place.path,
    reject: false,
    all: true,
  });
  expect(exitCode, all).toBe(exitCodes.valid);
});
