import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { scriptPath } from '../../../harness/core/process/script-path.ts';

test("a process's first call fails, and does not hang, if a port proxy closes its connection", async () => {
  const module = pathToFileURL(scriptPath('cluster/adapter/startup/warm-up-fetch.ts'));
  const script = `
    import { once } from 'node:events';
    import { createServer } from 'node:net';
    import { warmUpFetch } from '${module.href}';
    await warmUpFetch();
    const proxy = createServer((socket) => proxy.close() && socket.destroy()).listen(0, '127.0.0.1');
    await once(proxy, 'listening');
    await fetch('http://127.0.0.1:' + proxy.address().port).catch(({ message }) => console.log(message));`;
  const { stdout } = await execa(process.execPath, ['--input-type=module', '--eval', script]);
  expect(stdout).toBe('fetch failed');
});
