// Replaces the kept examples with those that this version's manual and `init` offer, so that the next version is tested with them.
// `npm version` runs it.

import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import esbuild from 'esbuild';
import { dist, manifest, root } from './project.mjs';

// Fixtures are not in the build, so they are compiled here, and get the other modules from it.
const compiledModules = {
  name: 'compiled-modules',
  setup: (build) =>
    build.onResolve({ filter: /^\..*\.ts$/ }, ({ path, resolveDir }) => {
      if (path.endsWith('.fixture.ts')) return undefined;
      const compiled = join(resolveDir, path).replace(root, dist).replace(/ts$/, 'js');
      return { path: pathToFileURL(compiled).href, external: true };
    }),
};

// A fixture finds the repository from its own location, and not from the bundle's.
const ownLocations = {
  name: 'own-locations',
  setup: (build) =>
    build.onLoad({ filter: /\.fixture\.ts$/ }, ({ path }) => {
      const url = JSON.stringify(pathToFileURL(path).href);
      return { loader: 'ts', contents: readFileSync(path, 'utf8').replaceAll('import.meta.url', url) };
    }),
};

const outfile = join(dist, 'keep-examples.js');
await esbuild.build({
  stdin: {
    contents: "export * from './offered-examples.fixture.ts'; export * from './kept-examples.fixture.ts';",
    resolveDir: join(root, 'harness/repository/manual-examples'),
  },
  outfile,
  bundle: true,
  format: 'esm',
  platform: 'node',
  packages: 'external',
  plugins: [compiledModules, ownLocations],
});
const { initExamples, keepExamples, manualExamples } = await import(pathToFileURL(outfile).href);
rmSync(outfile);

const examples = [...manualExamples(), ...(await initExamples())];
await keepExamples(examples);
process.stdout.write(`Kept ${examples.length} examples of ${manifest.version}.\n`);
