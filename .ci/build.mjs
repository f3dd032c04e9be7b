// Builds what is out of date in `dist`.
//
//   --types  also writes the type declarations
//   --cross  also compiles the native binaries for other architectures
//   --lazy   leaves the simulator to be compiled on first use

import { copyFileSync, readdirSync, readFileSync, utimesSync } from 'node:fs';
import { dirname, join } from 'node:path';
import esbuild from 'esbuild';
import { compileModules, sources } from './compile.mjs';
import { dist, modifiedAt, root, writeFile } from './project.mjs';

const scripts = readdirSync(import.meta.dirname).map((file) => `.ci/${file}`);
const schema = 'reports/results.schema.json';
// Deleting a source file changes only its directory.
const directories = new Set(sources.map(dirname));
const inputs = [
  ...sources,
  ...directories,
  ...scripts,
  schema,
  'package.json',
  'package-lock.json',
  'tsconfig.json',
];
const startedAt = new Date();
const changedAt = Math.max(...inputs.map((file) => modifiedAt(join(root, file))));

/** Runs a step unless it has finished since the last change. */
async function step(name, run) {
  const stamp = join(dist, `${name}.stamp`);
  if (modifiedAt(stamp) > changedAt) return;
  await run();
  writeFile(stamp, '');
  // A file that was edited during the build is not up to date.
  utimesSync(stamp, startedAt, startedAt);
}

function bundleReportScript() {
  return esbuild.build({
    entryPoints: [join(root, 'reports/client/main.ts')],
    outfile: join(dist, 'reports/client.js'),
    bundle: true,
    minify: true,
    format: 'iife',
    charset: 'ascii',
    target: ['chrome109', 'firefox115', 'safari16.4'],
    logLevel: 'warning',
  });
}

/**
 * Users' TypeScript files are transpiled by a copy of the compiler. As a dependency, it would be seven times as large, and could
 * replace the `tsc` of their project.
 */
async function copyCompiler() {
  const [from, to] = [join(root, 'node_modules/typescript'), join(dist, 'vendor/typescript.cjs')];
  if (
    modifiedAt(to) > Math.max(modifiedAt(import.meta.filename), modifiedAt(join(root, 'package-lock.json')))
  )
    return;
  const read = (file) => readFileSync(join(from, file), 'utf8');
  writeFile(
    join(dist, 'vendor/LICENSES.txt'),
    ['LICENSE.txt', 'ThirdPartyNoticeText.txt'].map(read).join('\n'),
  );
  writeFile(to, (await esbuild.transform(read('lib/typescript.js'), { minify: true })).code);
}

await step('modules', async () => {
  compileModules();
  copyFileSync(join(root, schema), join(dist, schema));
  await Promise.all([import('./bundle.mjs'), bundleReportScript(), copyCompiler()]);
});
if (process.argv.includes('--types')) await step('types', () => import('./declarations.mjs'));
await import('../dist/harness/core/clock-skew/build-binary.js');
await import('../dist/docker/capture/build-binary.js');
await import('../dist/harness/environments/simulator/native/build-binary.js');
