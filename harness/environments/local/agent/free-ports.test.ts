import { createServer } from 'node:net';
import { expect, it } from 'vitest';
import { needsLinux } from '../../../core/needs-linux.fixture.ts';
import { FreePorts } from './free-ports.ts';

it('another run does not get the port of a node that is down', async (context) => {
  needsLinux(context, 'abstract sockets');
  const port = await new FreePorts().find();
  const otherRun = () => new FreePorts({ from: port, to: port + 1 });
  await expect(otherRun().find()).rejects.toThrow('not enough free ports');
  await expect(otherRun().listen(createServer())).rejects.toThrow('not enough free ports');
});
