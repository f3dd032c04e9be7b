// The identity of a data directory.

import { crc32 } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { MemoryDisk } from './memory-disk.fixture.ts';
import {
  batches,
  directory,
  flipped,
  hostOf,
  openStorage,
  path,
  recover,
  small,
  stateAfter,
  write,
} from './storage.fixture.ts';
import { Storage } from './storage.ts';

describe('a data directory', () => {
  test('belongs to one node of one cluster', async () => {
    const { disk } = await write();
    const open = (cluster: string, id: string): Promise<unknown> =>
      Storage.open(hostOf(disk), directory, { cluster, id });
    const name = `${directory}/identity.json`;
    await expect(open('other', 'n1')).rejects.toThrow(
      `${name}: the directory belongs to cluster n1,n2,n3, not to other`,
    );
    await expect(open('n1,n2,n3', 'n2')).rejects.toThrow(
      `${name}: the directory belongs to node n1, not to n2`,
    );
    const text = disk.contents(name);
    disk.put(name, Buffer.from(text.toString().replace('"format":4', '"format":5')));
    await expect(recover(disk)).rejects.toThrow(
      `${name}: has format 5, but this version reads formats 2 to 4`,
    );
    for (let position = 0; position < text.length; position += 1) {
      disk.put(name, flipped(text, position, position % 8));
      await expect(recover(disk), `byte ${position}`).rejects.toThrow(`${name}: `);
    }
  });

  test('keeps its incarnation, which is unique', async () => {
    const disk = new MemoryDisk();
    const { storage, incarnation } = await openStorage(disk);
    await storage.close();
    expect(incarnation).toMatch(/^[0-9a-f]{16}$/);
    expect((await recover(disk.afterPowerLoss())).incarnation).toBe(incarnation);
    const host = { ...hostOf(new MemoryDisk()), random: Math.random };
    const other = await Storage.open(host, directory, { cluster: 'n1,n2,n3', id: 'n1' }, small);
    await other.storage.close();
    expect(other.incarnation).not.toBe(incarnation);
  });

  test('of format 2 gets a permanent incarnation', async () => {
    const { disk } = await write();
    const name = `${directory}/identity.json`;
    disk.put(name, Buffer.from('{"format":2,"cluster":"n1,n2,n3","id":"n1"}\n'));
    const { incarnation, entries } = await recover(disk);
    expect(entries).toEqual(stateAfter(batches.length).entries);
    expect((await recover(disk.afterPowerLoss())).incarnation).toBe(incarnation);
  });

  test('of format 3 keeps its incarnation', async () => {
    const { disk } = await write();
    const { incarnation } = await recover(disk);
    const members = { format: 3, cluster: 'n1,n2,n3', id: 'n1', incarnation };
    const check = crc32(JSON.stringify(members));
    disk.put(`${directory}/identity.json`, Buffer.from(`${JSON.stringify({ ...members, check })}\n`));
    expect((await recover(disk)).incarnation).toBe(incarnation);
    expect(disk.contents(`${directory}/identity.json`).toString()).toContain('"format":4');
  });

  test('has one user at a time, and can be used after a refusal', async () => {
    const disk = new MemoryDisk();
    const { storage } = await openStorage(disk);
    await expect(openStorage(disk)).rejects.toThrow(`${directory}: in use`);
    await storage.close();
    await expect(Storage.open(hostOf(disk), directory, { cluster: 'x', id: 'y' })).rejects.toThrow(
      'belongs to',
    );
    await recover(disk);
  });

  test('with files of another node is refused', async () => {
    const { disk } = await write();
    const other = new MemoryDisk();
    const { storage } = await Storage.open(
      hostOf(other),
      directory,
      { cluster: 'n1,n2,n3', id: 'n2' },
      small,
    );
    await storage.close();
    disk.put(path, other.contents(path));
    await expect(recover(disk)).rejects.toThrow(
      `${path}: damaged at byte 0: it belongs to another cluster or node`,
    );
  });

  test('without its identity or its log is refused', async () => {
    const { disk } = await write();
    const [noIdentity, noLog] = [disk.afterPowerLoss(), disk.afterPowerLoss()];
    noIdentity.drop(`${directory}/identity.json`);
    await expect(recover(noIdentity)).rejects.toThrow('identity.json is missing, and the log is not empty');
    noLog.drop(path);
    await expect(recover(noLog)).rejects.toThrow(`${directory}: the log is missing`);
  });

  test('of format 1 is refused', async () => {
    const disk = new MemoryDisk();
    disk.put(`${directory}/raft.log`, Buffer.from('FLTLOG\0\x01', 'latin1'));
    await expect(recover(disk)).rejects.toThrow('raft.log: has format 1, but this version reads format 2');
  });

  test('without data is refused if it must have some', async () => {
    await expect(recover(new MemoryDisk(), { mayCreate: false })).rejects.toThrow(
      `${directory}: has no data for node n1; if it is lost, remove the node and add it again`,
    );
    const { disk } = await write();
    expect(await recover(disk, { mayCreate: false })).toMatchObject(stateAfter(batches.length));
  });
});
