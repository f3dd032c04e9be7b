// Brings everything in `dist` up to date, except for the type declarations and the native binaries.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import esbuild from 'esbuild';
import { schema } from './build-inputs.mjs';
import { commandSource, compileModules } from './compile.mjs';
import { dist, manifest, root, writeFile } from './project.mjs';

/** `changed` are the inputs that are out of date. */
export async function buildModules(changed) {
  const hasNewTools = changed.some((file) => file.startsWith('.ci/') || file === 'package-lock.json');
  compileModules((source) => hasNewTools || changed.includes(source));
  writeFile(join(dist, schema), readFileSync(join(root, schema)));
  await bundleCommand();
  await Promise.all([import('./bundle.mjs'), bundleReportScript(), copyCompiler(hasNewTools)]);
}

/** The command starts the next build, so it must not import a module that a failed one may have left broken. */
async function bundleCommand() {
  const { outputFiles } = await esbuild.build({
    absWorkingDir: root,
    entryPoints: [commandSource],
    bundle: true,
    platform: 'node',
    format: 'esm',
    write: false,
    logLevel: 'silent',
  });
  writeFile(join(root, manifest.bin.faultline), outputFiles[0].text, 0o777);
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
async function copyCompiler(hasNewTools) {
  const [from, to] = [join(root, 'node_modules/typescript-6'), join(dist, 'vendor/typescript.cjs')];
  if (!hasNewTools && existsSync(to)) return;
  const read = (file) => readFileSync(join(from, file), 'utf8');
  writeFile(
    join(dist, 'vendor/LICENSES.txt'),
    ['LICENSE.txt', 'ThirdPartyNoticeText.txt'].map(read).join('\n'),
  );
  writeFile(to, (await esbuild.transform(read('lib/typescript.js'), { minify: true })).code);
}
