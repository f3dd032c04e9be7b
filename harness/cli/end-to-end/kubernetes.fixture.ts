// A real one-node Kubernetes cluster in its own namespaces, with a StatefulSet of three etcd pods.

import { randomBytes } from 'node:crypto';
import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { Engine } from '../../../docker/engine/engine.ts';
import { helperImage } from '../../../docker/images/helper-image.fixture.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { engineScript } from './engines.fixture.ts';

export interface TestCluster extends AsyncDisposable {
  /** A directory that pods can mount. */
  readonly path: string;
  /** The cluster's images. `etcd` also serves as the helper image. */
  readonly images: { readonly etcd: string; readonly faultline: string };
  /** Runs kubectl as an administrator and returns its output. Throws if it fails. */
  kubectl(command: string, input?: string): Promise<string>;
  /** Starts Faultline in the cluster's network. Does not throw for nonzero exit codes. */
  faultline(command: string): ReturnType<typeof startCommand>;
}

function startCommand(
  args: readonly string[],
  options: { readonly cwd: string; readonly env: Record<string, string> },
) {
  return execa('nsenter', args, { ...options, reject: false, all: true });
}

const pauseSource = '#include <unistd.h>\nint main(void) { for (;;) pause(); }\n';

/** `prefix` is a conda environment with Kubernetes. */
export async function startCluster(prefix: string): Promise<TestCluster> {
  const place = await workplace();
  const { archive, pause, ...images } = await buildImages(place.path);
  const cluster = execa(engineScript('isolate.sh'), [engineScript('kubernetes.sh'), prefix, pause, archive]);
  const dispose = async () => {
    cluster.stdin.end();
    await using _ = place;
    await cluster;
  };
  const lines = createInterface({ input: cluster.stdout });
  const { value: kubeconfig } = await lines[Symbol.asyncIterator]().next();
  if (typeof kubeconfig !== 'string') await dispose();
  const inside = (await readFile(`/proc/${cluster.pid}/task/${cluster.pid}/children`, 'utf8')).trim();
  const enter = ['--target', inside, '--net'];
  const env: Record<string, string> = {
    KUBECONFIG: String(kubeconfig),
    KUBECACHEDIR: join(place.path, 'cache'),
    PATH: `${prefix}/bin:${process.env['PATH']}`,
  };
  const options = { cwd: place.path, env };
  const tool = [process.execPath, scriptPath('harness/cli/main.ts')];
  return {
    path: place.path,
    images,
    kubectl: async (command, input = '') =>
      (await execa('nsenter', [...enter, 'kubectl', ...command.split(' ')], { ...options, input })).stdout,
    faultline: (command) => startCommand([...enter, ...tool, ...command.split(' ')], options),
    [Symbol.asyncDispose]: dispose,
  };
}

/** Builds the cluster's images on the Docker engine, and moves them to an archive. */
async function buildImages(directory: string) {
  const inDirectory = execa({ cwd: directory, env: { DOCKER_BUILDKIT: '0' } });
  const repository = `localhost/faultline-test-${randomBytes(4).toString('hex')}`;
  const images = {
    pause: `${repository}:pause`,
    etcd: `${repository}:etcd`,
    faultline: `${repository}:faultline`,
  };
  const base = await helperImage(await Engine.open());
  await inDirectory('musl-gcc', ['-static', '-o', 'pause', '-xc', '-'], { input: pauseSource });
  await copyFile('/usr/bin/etcd', join(directory, 'etcd'));
  const build = async (image: string, dockerfile: string) => {
    await writeFile(join(directory, 'Dockerfile'), dockerfile);
    await inDirectory('docker', ['build', '--tag', image, '.']);
  };
  const archive = join(directory, 'images.tar');
  try {
    await build(images.pause, 'FROM scratch\nCOPY pause /\nENTRYPOINT ["/pause"]');
    await build(images.etcd, `FROM ${base.name}\nCOPY etcd /usr/bin/`);
    await execa(scriptPath('../docker/faultline-image.sh'), [images.faultline], {
      env: {
        FAULTLINE_BASE_IMAGE: base.name,
        NODE_EXTRA_CA_CERTS: process.env['FAULTLINE_TEST_CA_CERTS'] ?? '',
      },
    });
    await execa('docker', ['save', '--output', archive, ...Object.values(images)]);
  } finally {
    await execa('docker', ['rmi', ...Object.values(images)], { reject: false });
  }
  return { ...images, archive };
}

/** There is no DNS, so each pod has a Service with a fixed address. */
export function etcdManifest(image: string): string {
  const indexes = [0, 1, 2];
  const peerUrl = (index: number | string) => `http://10.78.0.1${index}:2380`;
  const services = indexes.map(
    (index) => `apiVersion: v1
kind: Service
metadata: { name: etcd-${index} }
spec:
  clusterIP: 10.78.0.1${index}
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: etcd-${index} }
  ports: [{ port: 2380 }]`,
  );
  const statefulSet = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: etcd }
spec:
  replicas: ${indexes.length}
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: etcd } }
  template:
    metadata: { labels: { app: etcd } }
    spec:
      enableServiceLinks: false
      volumes: [{ name: data, hostPath: { path: /var/lib/etcd-pods, type: DirectoryOrCreate } }]
      containers:
        - name: etcd
          image: ${image}
          resources: { requests: { cpu: 10m, memory: 64Mi }, limits: { cpu: 1, memory: 1Gi } }
          volumeMounts: [{ name: data, mountPath: /data }]
          readinessProbe: { tcpSocket: { port: 2379 } }
          env:
            - { name: INDEX, valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } } }
          command:
            - etcd
            - --name=e$(INDEX)
            - --data-dir=/data/$(INDEX)
            - --listen-client-urls=http://0.0.0.0:2379
            - --advertise-client-urls=http://0.0.0.0:2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --initial-advertise-peer-urls=${peerUrl('$(INDEX)')}
            - --initial-cluster=${indexes.map((index) => `e${index}=${peerUrl(index)}`).join(',')}`;
  return [...services, statefulSet].join('\n---\n');
}
