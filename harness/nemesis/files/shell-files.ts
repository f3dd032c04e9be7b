// Reads and changes a node's data files with the tools that every POSIX system has.

import type { Node, NodeFiles } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';

const timeoutMs = 20_000;

export function shellFiles(node: Node): NodeFiles {
  const { dataDirectory: data } = node;
  const copies = `${data}.copies`;
  const run = async (script: string, path = '', ...rest: readonly (string | number)[]): Promise<string> => {
    if (node.run === undefined)
      throw new EnvironmentError(`${node.name}: its files are not accessible`, { node: node.name });
    const args = [`${data}/${path}`, `${copies}/${path}`, ...rest.map(String)];
    return node.run({ argv: ['sh', '-c', `set -e\n${script}`, 'sh', ...args] }, timeoutMs);
  };
  return {
    async list() {
      const lines = await run('cd "$1" && find . -type f -size +0c -exec cksum {} +');
      return lines.split('\n').flatMap((line) => {
        const [, checksum = '', bytes, path = ''] = /^(\d+) (\d+) \.\/(.+)$/.exec(line) ?? [];
        return path === '' ? [] : [{ path, bytes: Number(bytes), checksum }];
      });
    },
    async read(path, offset, length) {
      const script = 'tail -c "+$3" "$1" | head -c "$4" | od -An -v -tx1';
      return Buffer.from((await run(script, path, offset + 1, length)).replaceAll(/\s/g, ''), 'hex');
    },
    async write(path, offset, byte) {
      const octal = `\\${byte.toString(8).padStart(3, '0')}`;
      await run('printf "$4" | dd of="$1" bs=1 seek="$3" conv=notrunc 2>&1', path, offset, octal);
    },
    async truncate(path, bytes) {
      await run('dd if=/dev/null of="$1" bs=1 seek="$3" 2>&1', path, bytes);
    },
    async keep(path) {
      await run('mkdir -p "$(dirname "$2")" && cp -p "$1" "$2"', path);
    },
    async swap(path) {
      await run('mv "$1" "$2.other"; mv "$2" "$1"; mv "$2.other" "$2"', path);
    },
    async difference(path) {
      // `A B differ: byte 5, line 1`, or `cmp: EOF on A after byte 4, line 1`.
      const output = await run('LC_ALL=C cmp "$1" "$2" 2>&1 || true', path);
      const [, isEnd, count] = /(after )?(?:byte|char) (\d+)(?!.*(?:byte|char) \d)/s.exec(output) ?? [];
      return Number(count ?? 1) - (isEnd === undefined ? 1 : 0);
    },
  };
}
