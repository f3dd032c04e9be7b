// A workplace with several kinds of container image for one small store, and an adapter for them.

import { randomBytes } from 'node:crypto';
import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Engine } from '../../../docker/engine/engine.ts';
import { helperImage } from '../../../docker/images/helper-image.fixture.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';

export interface StoreImages extends Workplace {
  /** Its tags are `1` and `2` (scratch), `musl`, `debian` and `shell`. */
  readonly repository: string;
  /** Writes an adapter with these fields, given as source code, and returns its path. */
  adapter(name: string, fields: string): Promise<string>;
  /** The ID of the image with this tag. */
  idOf(tag: string): Promise<string>;
  /** A file of the latest run in the directory `out`. */
  read(out: string, file: string): Promise<string>;
}

export const scratchDockerfile = (release: number): string => `FROM scratch
COPY static /file-store
ENV store.release=${release}
ENTRYPOINT ["/file-store"]
`;

/** Starts as root and switches to another user, as many official images do. */
const muslDockerfile = (base: string) => `FROM scratch
COPY --from=${base} /bin/busybox /bin/busybox
RUN ["/bin/busybox", "--install", "-s", "/bin"]
COPY libc.so /lib/ld-musl-x86_64.so.1
COPY dynamic /bin/file-store
RUN echo 'store:x:77:77::/:/bin/sh' >>/etc/passwd && echo 'store:x:77:' >>/etc/group
ENTRYPOINT ["start-stop-daemon", "-S", "-c", "store", "-x", "/bin/file-store", "--"]
`;

/** Keeps its data in its own VOLUME. Its entrypoint reads a note from there. */
const debianDockerfile = (base: string) => `FROM ${base}
COPY static /usr/local/bin/file-store
RUN useradd --uid 4321 store && install -d -o store -m 700 /var/lib/store /srv/store && \\
    printf '#!/bin/bash\\necho started >./marker && NOTE=$(cat $STORE_DATA/note) exec "$@"\\n' >/entrypoint.sh && chmod +x /entrypoint.sh
ENV STORE_DATA=/var/lib/store
USER store
WORKDIR /srv/store
VOLUME /var/lib/store
ENTRYPOINT ["/entrypoint.sh"]
`;

/** Prints what a container can see and do. Its only write to the kernel's settings repeats the current value. */
const lookScript = `#!/bin/sh
echo "sees $(id) $(grep CapBnd /proc/self/status) $(cat /etc/hostname) $(find /dev -type b) $(ls /sys | wc -l)"
echo "sees $(stat -c %F /one /two) $(cat /two/seed) \${LANG:-no locale}" | xargs
setting=/proc/sys/vm/overcommit_memory value=$(cat /proc/sys/vm/overcommit_memory)
echo "sees $({ echo "$value" >$setting; } 2>&1)"
echo 'sees its output' >/dev/stdout
trap 'echo sees STOPSIGNAL; exit' USR2
/file-store "$@" &
wait
`;

/** Has two volumes, so that neither is the data directory, and an absolute link to a directory in its writable layer. */
const shellDockerfile = (base: string) => `FROM scratch
COPY --from=${base} /bin/busybox /bin/busybox
RUN ["/bin/busybox", "--install", "-s", "/bin"]
COPY static /file-store
COPY look /look
RUN mkdir /one /two /layer && echo seed >/two/seed && ln -s /layer /link
VOLUME /one /two
STOPSIGNAL SIGUSR2
ENTRYPOINT ["/look"]
`;

const calls = `read: async ({ url }, key, signal) => (await fetch(\`\${url}/\${key}\`, { signal })).json(),
  write: async ({ url }, key, value, signal) => (await fetch(\`\${url}/\${key}/\${value}\`, { signal })).json(),`;

/** `fields` is source code. */
export function fileStoreAdapter(name: string, fields: string): string {
  return `export default {\n  name: '${name}',\n  ${fields},\n  ${calls}\n};\n`;
}

export async function storeImages(engine: Engine): Promise<StoreImages> {
  const place = await workplace();
  const inPlace = execa({ cwd: place.path });
  const source = scriptPath('../docker/testdata/file-store.c');
  await inPlace('musl-gcc', ['-static', '-o', 'static', source]);
  await inPlace('musl-gcc', ['-o', 'dynamic', source]);
  await copyFile('/lib/ld-musl-x86_64.so.1', join(place.path, 'libc.so'));
  await writeFile(join(place.path, 'look'), lookScript, { mode: 0o755 });
  const { name: base } = await helperImage(engine);
  const repository = `faultline-test-store-${randomBytes(4).toString('hex')}`;
  const dockerfiles = {
    1: scratchDockerfile(1),
    2: scratchDockerfile(2),
    musl: muslDockerfile(base),
    debian: debianDockerfile(base),
    shell: shellDockerfile(base),
  };
  for (const [tag, input] of Object.entries(dockerfiles))
    await inPlace('docker', ['build', '--tag', `${repository}:${tag}`, '--file', '-', '.'], {
      input,
      env: { DOCKER_BUILDKIT: '0' },
    });
  return {
    ...place,
    repository,
    start: (...argv) => place.startWith({ XDG_CACHE_HOME: join(place.path, 'cache') }, ...argv),
    async adapter(name, fields) {
      await writeFile(join(place.path, `${name}.mjs`), fileStoreAdapter(name, fields));
      return `./${name}.mjs`;
    },
    idOf: async (tag) =>
      (await inPlace('docker', ['inspect', '--format', '{{.Id}}', `${repository}:${tag}`])).stdout,
    read: (out, file) => readFile(join(place.path, out, 'latest', file), 'utf8'),
    async [Symbol.asyncDispose]() {
      await inPlace('docker', ['rmi', ...Object.keys(dockerfiles).map((tag) => `${repository}:${tag}`)]);
      await place[Symbol.asyncDispose]();
    },
  };
}
