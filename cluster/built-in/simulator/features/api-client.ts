// A client of the register's HTTP API, for scripts. Each method but `send` runs the simulation until it has an answer.

import type { HttpRequest } from '../../../../harness/api/http-transport.ts';
import type { RaftStatus } from '../../raft/status.ts';
import type { VirtualCluster } from '../virtual-cluster.ts';
import { ensure, ensureEqual, excerpt } from './feature-check.ts';

/** The method and the path, as in `GET /status`. The body is encoded as JSON, unless it is a Buffer. */
export type ApiRequest = readonly [line: string, body?: unknown];

export interface Answer {
  /** The request and its node, for messages. */
  readonly to: string;
  /** 0 without a reply. */
  readonly status: number;
  /** `ok`, the error's code, or `no-reply`. */
  readonly code: string;
  /** The request certainly had no effect. */
  readonly isDefinite: boolean;
  /** A reply that is not JSON is in `text`. */
  readonly body: Readonly<Record<string, unknown>>;
  readonly tookMs: number;
}

export interface NodeStatus extends Omit<RaftStatus, 'role'> {
  readonly role: RaftStatus['role'] | 'stopped';
  readonly hash: string;
  readonly logOnDisk: { readonly term: number; readonly index: number };
}

const retryMs = 100;
const retryTimeoutUs = 20_000_000;
/** The refusals that are temporary although their status is not 503. */
const temporaryCodes: readonly string[] = ['change-pending', 'not-caught-up'];

export class ApiClient {
  readonly #cluster: VirtualCluster;
  readonly #note: (text: string) => void;

  constructor(cluster: VirtualCluster, note: (text: string) => void) {
    this.#cluster = cluster;
    this.#note = note;
  }

  /** Resolves only while the simulation runs, so several requests can overlap. */
  async send(node: string, [line, value]: ApiRequest): Promise<Answer> {
    const { time } = this.#cluster.world;
    const [method, path] = line.split(' ');
    const text = Buffer.isBuffer(value) ? value.toString() : JSON.stringify(value);
    const to = `${excerpt(value === undefined ? line : `${line} ${text}`)} at ${node}`;
    const sentUs = time.nowUs;
    const result = await this.#cluster.call(node, { method, path, body: text } as HttpRequest);
    const tookMs = (time.nowUs - sentUs) / 1_000;
    this.#note(
      `${to}: ${result.kind === 'broken' ? result.error.message : excerpt(result.body).replaceAll('\n', ' ')}`,
    );
    if (result.kind === 'broken')
      return { to, tookMs, status: 0, code: 'no-reply', isDefinite: !result.wasSent, body: {} };
    const body: Answer['body'] = result.body.startsWith('{')
      ? JSON.parse(result.body)
      : { text: result.body };
    const { code = 'ok', definite = false } = (body['error'] ?? {}) as { code?: string; definite?: boolean };
    return { to, tookMs, status: result.status, code, isDefinite: definite, body };
  }

  /** Makes one attempt. */
  attempt(node: string, request: ApiRequest): Promise<Answer> {
    return this.#cluster.wait(this.send(node, request));
  }

  /** Makes one attempt of each request, all at once. */
  attemptMany(node: string, count: number, requestOf: (n: number) => ApiRequest): Promise<readonly Answer[]> {
    const answers = Array.from({ length: count }, (_, n) => this.send(node, requestOf(n)));
    return this.#cluster.wait(Promise.all(answers));
  }

  /** Repeats the request for a while if the answer says to try again later. */
  async ask(node: string, request: ApiRequest, mayRetry = isTemporary): Promise<Answer> {
    const { time } = this.#cluster.world;
    const deadlineUs = time.nowUs + retryTimeoutUs;
    for (;;) {
      const answer = await this.attempt(node, request);
      if (time.nowUs >= deadlineUs || !mayRetry(answer)) return answer;
      await this.#cluster.pass(retryMs);
    }
  }

  /** Returns the body of the reply, which must equal `expected` if that is given. */
  async succeeds(node: string, request: ApiRequest, expected?: object): Promise<Answer['body']> {
    const answer = await this.ask(node, request);
    ensureCode(answer, 'ok');
    if (expected !== undefined) ensureEqual(`the answer to ${answer.to}`, answer.body, expected);
    return answer.body;
  }

  /** For an idempotent request after a fault, which may still cost it a reply. */
  async eventuallySucceeds(node: string, request: ApiRequest): Promise<void> {
    ensureCode(await this.ask(node, request, ({ code }) => code !== 'ok'), 'ok');
  }

  async isRefused(node: string, request: ApiRequest, code: string): Promise<void> {
    const answer = await this.ask(node, request, (each) => each.code !== code && isTemporary(each));
    ensureCode(answer, code);
    ensure(answer.isDefinite, `the refusal of ${answer.to} was not definite`);
  }

  async status(node: string): Promise<NodeStatus> {
    return (await this.succeeds(node, ['GET /status'])) as unknown as NodeStatus;
  }

  /** By name, without the common prefix. */
  async metrics(node: string): Promise<Readonly<Record<string, number>>> {
    const { text } = await this.succeeds(node, ['GET /metrics']);
    const samples = [...String(text).matchAll(/^faultline_register_(\S+) (\S+)$/gm)];
    return Object.fromEntries(samples.map(([, name = '', value]) => [name, Number(value)]));
  }
}

export function ensureCode({ to, code }: Answer, ...allowed: readonly string[]): void {
  ensure(allowed.includes(code), `the outcome of ${to} was ${code} instead of ${allowed.join(' or ')}`);
}

function isTemporary({ status, code, isDefinite }: Answer): boolean {
  return isDefinite && (status === 0 || status === 503 || temporaryCodes.includes(code));
}
