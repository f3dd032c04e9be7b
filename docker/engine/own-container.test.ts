import { describe, expect, it } from 'vitest';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { containerIdOf, directoryOnEngine } from './own-container.ts';

const id = '0f1e2d3c4b5a69788796a5b4c3d2e1f00f1e2d3c4b5a69788796a5b4c3d2e1f0';

describe('the container of a process', () => {
  it.each([
    [
      'Docker',
      `890 872 254:1 /var/lib/docker/containers/${id}/hosts /etc/hosts rw,relatime - ext4 /dev/vda1 rw`,
    ],
    [
      'a separate partition',
      `890 872 8:3 /docker/containers/${id}/hostname /etc/hostname rw - ext4 /dev/sda3 rw`,
    ],
    [
      'Podman',
      `890 872 0:25 /containers/overlay-containers/${id}/userdata/resolv.conf /etc/resolv.conf rw - tmpfs tmpfs rw`,
    ],
  ])('is found in the mounts of %s', (_name, line) => {
    expect(containerIdOf(`22 1 254:1 / / rw - ext4 /dev/vda1 rw\n${line}\n`)).toBe(id);
  });

  it('is undefined on the machine of the engine, which also lists the mounts of containers', () => {
    const shared = `520 26 0:49 / /var/lib/docker/containers/${id}/mounts/shm rw - tmpfs shm rw,size=65536k`;
    expect(containerIdOf(`22 1 254:1 / / rw - ext4 /dev/vda1 rw\n${shared}\n`)).toBeUndefined();
    expect(containerIdOf('')).toBeUndefined();
  });
});

describe('a directory of the container', () => {
  const own = {
    id,
    networkOf: id,
    mounts: [
      { source: '/home/me/project', destination: '/srv' },
      { source: '/var/lib/docker/volumes/cache/_data', destination: '/srv/cache' },
    ],
  };

  it('is translated by the nearest mount', () => {
    expect(directoryOnEngine('/srv', own)).toBe('/home/me/project');
    expect(directoryOnEngine('/srv/stores/a', own)).toBe('/home/me/project/stores/a');
    expect(directoryOnEngine('/srv/cache/b', own)).toBe('/var/lib/docker/volumes/cache/_data/b');
  });

  it('that is not mounted is refused', () => {
    for (const directory of ['/workshop', '/']) {
      expect(() => directoryOnEngine(directory, own), directory).toThrow(EnvironmentError);
      expect(() => directoryOnEngine(directory, own)).toThrow(
        /^the nodes need the directory .*, which exists only inside this container.*docker run -v.*$/,
      );
    }
  });
});
