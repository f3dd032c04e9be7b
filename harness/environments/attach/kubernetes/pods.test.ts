import { expect, test } from 'vitest';
import { choosePods, parsePods, refuseEnds, replacementOf, whyIrreplaceable } from './pods.ts';

interface Changes {
  readonly metadata?: object;
  readonly spec?: object;
  readonly status?: object;
}

const item = (name: string, { metadata, spec, status }: Changes = {}) => ({
  metadata: { name, uid: `uid-of-${name}`, ownerReferences: [{ uid: 'set' }], ...metadata },
  spec: { nodeName: 'm1', restartPolicy: 'Always', ...spec },
  status: { phase: 'Running', podIP: '10.0.0.1', ...status },
});
const podsOf = (...items: object[]) => parsePods(JSON.stringify({ kind: 'List', items }));

test('pods are in the order of their numbers', () => {
  expect(podsOf(item('db-10'), item('db-2')).map(({ name }) => name)).toEqual(['db-2', 'db-10']);
});

test.each([
  [{ status: { phase: 'Pending' } }, 'is not running (its phase is Pending)'],
  [{ metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } }, 'is being deleted'],
  [{ spec: { hostNetwork: true } }, 'would cut off the whole machine'],
  [{ spec: { restartPolicy: 'Never' } }, 'might stay down after a kill'],
])('%j is refused', (changes, reason) => {
  expect(() => choosePods(podsOf(item('db-0', changes)), ['db-0'])).toThrow(reason);
});

test('a replacement has the name of the pod that is gone, or its owner', () => {
  const before = podsOf(item('db-0'), item('db-1'));
  const [gone] = before;
  if (gone === undefined) throw new Error('no such pod');
  const others = before.slice(1);
  const again = item('db-0', { metadata: { uid: 'another-uid' } });
  expect(replacementOf(gone, podsOf(item('db-1'), item('db-2'), again), others)?.uid).toBe('another-uid');
  expect(replacementOf(gone, podsOf(item('db-1'), item('db-x7')), others)?.name).toBe('db-x7');
  const stranger = item('web-1', { metadata: { ownerReferences: [{ uid: 'web' }] } });
  expect(replacementOf(gone, podsOf(item('db-1'), stranger), others)).toBeUndefined();
});

const claim = { persistentVolumeClaim: { claimName: 'data-db-0' } };
const hostPath = { hostPath: { path: '/srv' } };
const emptyDir = { emptyDir: {} };

/** A pod with one container for each list of mounts. The last one is the default. */
function podWith(...containers: (readonly [path: string, source: object, readOnly?: boolean])[][]) {
  const annotations = { 'kubectl.kubernetes.io/default-container': `c${containers.length - 1}` };
  const spec = {
    containers: containers.map((mounts, i) => ({
      name: `c${i}`,
      volumeMounts: mounts.map(([mountPath, , readOnly]) => ({ name: mountPath, mountPath, readOnly })),
    })),
    volumes: containers.flat().map(([name, source]) => ({ name, ...source })),
  };
  return podsOf(item('db-0', { spec, metadata: { annotations } }));
}

test.each([
  ['no volume', podWith([])],
  ['only a ConfigMap', podWith([['/etc/db', { configMap: { name: 'db' } }]])],
  ['a read-only claim', podWith([['/data', claim, true]])],
  ["the host's time zone", podWith([['/etc/localtime', hostPath]])],
  ["an agent's socket", podWith([['/var/run/datadog', hostPath]])],
  ['injected secrets', podWith([['/vault/secrets', emptyDir]])],
  ['a volume for logs', podWith([['/var/log/app', emptyDir]])],
  ['only shared memory', podWith([['/dev/shm', emptyDir]])],
  ["only a sidecar's emptyDir", podWith([['/var/lib/proxy', emptyDir]], [])],
])('a pod with %s is neither killed nor deleted', (_, pods) => {
  expect(() => refuseEnds(pods)).toThrow("db-0: a kill would destroy the store's data");
  expect(whyIrreplaceable(pods)).toContain('no persistent volume');
});

const stateless = { containers: [{ name: 'web', securityContext: { readOnlyRootFilesystem: true } }] };

test.each([
  ['an emptyDir', podWith([['/data', emptyDir]])],
  ["an emptyDir and a sidecar's host path", podWith([['/host', hostPath]], [['/data', emptyDir]])],
  ['a read-only root', podsOf(item('db-0', { spec: stateless }))],
])('a pod with %s may be killed, but not deleted', (_, pods) => {
  expect(() => refuseEnds(pods)).not.toThrow();
  expect(whyIrreplaceable(pods)).toContain('no persistent volume');
});

test('a pod with a claim may be killed and deleted, also beside a sidecar', () => {
  const pods = podWith([], [['/data', claim]]);
  expect(() => refuseEnds(pods)).not.toThrow();
  expect(whyIrreplaceable(pods)).toBeUndefined();
});
