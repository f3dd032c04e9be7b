// Runs the bundler, and writes its files with the source maps of the built-in register.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'rolldown';
import { mappedDirectory, mapText } from './compile.mjs';
import { dist, writeFile } from './project.mjs';

/** An empty map keeps a module out of its bundle's map. */
const sourceMaps = {
  name: 'source-maps',
  load: {
    filter: { id: /\.[cm]?js$/ },
    handler(id) {
      if (id.startsWith('\0')) return null;
      const isMapped = id.startsWith(join(dist, mappedDirectory));
      const map = isMapped ? readFileSync(`${id}.map`, 'utf8') : mapText([], '');
      return { code: readFileSync(id, 'utf8'), map: JSON.parse(map) };
    },
  },
};

function mapFiles({ fileName, map }) {
  if (!map?.sources.some((path) => path.includes(mappedDirectory))) return [];
  const sources = map.sources.map((path) => path.slice(Math.max(0, path.lastIndexOf(mappedDirectory))));
  return [{ fileName: `${fileName}.map`, source: mapText(sources, map.mappings) }];
}

/** Takes Rolldown's options, and returns the files. Entry points are written last, because a running command may start one at any time. */
export async function writeBundles({ plugins, output, ...options }) {
  const built = await build({
    ...options,
    plugins: [...plugins, sourceMaps],
    output: { ...output, sourcemap: 'hidden', sourcemapExcludeSources: true },
    write: false,
  });
  const bundled = built.output.filter(({ fileName }) => !fileName.endsWith('.map'));
  const files = [
    ...bundled.flatMap(mapFiles),
    ...bundled.filter(({ isEntry }) => !isEntry),
    ...bundled.filter(({ isEntry }) => isEntry),
  ];
  for (const { fileName, code, source } of files) writeFile(join(output.dir, fileName), code ?? source);
  return files;
}
