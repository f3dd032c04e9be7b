import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { type EngineEndpoint, endpointText, engineEndpoint } from './engine-endpoint.ts';
import { engineHostText, parseEngineHost } from './engine-host.ts';

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-docker-config-'));
});

afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

function write(path: string, content: unknown): void {
  mkdirSync(join(directory, path, '..'), { recursive: true });
  writeFileSync(join(directory, path), typeof content === 'string' ? content : JSON.stringify(content));
}

function writeContext(name: string, endpoint: object, tls: readonly string[] = []): void {
  const id = createHash('sha256').update(name).digest('hex');
  write(`contexts/meta/${id}/meta.json`, { Name: name, Metadata: {}, Endpoints: { docker: endpoint } });
  for (const file of tls) write(`contexts/tls/${id}/docker/${file}.pem`, `${name} ${file}`);
}

const find = (variables: Record<string, string> = {}): EngineEndpoint =>
  engineEndpoint({ DOCKER_CONFIG: directory, ...variables });

describe('the address of an engine', () => {
  it.each([
    ['unix:///run/user/1000/docker.sock', 'unix:///run/user/1000/docker.sock'],
    ['unix://', 'unix:///var/run/docker.sock'],
    ['tcp://', 'tcp://localhost:2375'],
    ['tcp://host', 'tcp://host:2375'],
    ['tcp://host:', 'tcp://host:2375'],
    ['host:1234', 'tcp://host:1234'],
    ['host', 'tcp://host:2375'],
    [':1234', 'tcp://localhost:1234'],
    ['tcp://10.0.0.1:2376', 'tcp://10.0.0.1:2376'],
    ['tcp://[::1]', 'tcp://[::1]:2375'],
    ['tcp://[::1]:', 'tcp://[::1]:2375'],
    ['tcp://[2001:db8::1]:2376', 'tcp://[2001:db8::1]:2376'],
    ['tcp://host:2375/engines/one/', 'tcp://host:2375/engines/one'],
    [' tcp://host:1 ', 'tcp://host:1'],
    ['ssh://me@host', 'ssh://me@host'],
    ['ssh://host:2222', 'ssh://host:2222'],
    ['npipe:////./pipe/docker_engine', 'npipe:////./pipe/docker_engine'],
  ])('%s is %s', (text, address) => {
    expect(engineHostText(parseEngineHost(text, 'DOCKER_HOST'))).toBe(address);
  });

  it.each([
    'ftp://host',
    'tcp://::1',
    'tcp://host:port',
    'tcp://host:70000',
    'ssh://',
    'ssh://-oProxyCommand=x',
  ])('%s is refused in one line', (text) => {
    expect(() => parseEngineHost(text, 'DOCKER_HOST')).toThrow(EnvironmentError);
    expect(() => parseEngineHost(text, 'DOCKER_HOST')).toThrow(
      /^DOCKER_HOST has the address ".*tcp:\/\/HOST:PORT.*$/,
    );
  });
});

describe('the choice of an engine', () => {
  it('uses DOCKER_HOST, then DOCKER_CONTEXT, then the current context, then the default', () => {
    writeContext('saved', { Host: 'unix:///saved.sock' });
    writeContext('named', { Host: 'tcp://[::1]:99' });
    expect(find()).toMatchObject({ host: { kind: 'socket' }, chosenBy: 'default' });
    write('config.json', { currentContext: 'saved', auths: {}, HttpHeaders: { a: 'b' } });
    expect(endpointText(find())).toBe('unix:///saved.sock');
    expect(find().chosenBy).toBe(`the current context "saved" of ${directory}/config.json`);
    expect(endpointText(find({ DOCKER_CONTEXT: 'named' }))).toBe('tcp://[::1]:99');
    expect(find({ DOCKER_CONTEXT: 'default' }).chosenBy).toBe('default');
    const both = find({ DOCKER_CONTEXT: 'named', DOCKER_HOST: 'unix:///host.sock' });
    expect(endpointText(both)).toBe('unix:///host.sock');
    expect(both.chosenBy).toBe('DOCKER_HOST');
    expect(endpointText(find({ DOCKER_HOST: '', DOCKER_CONTEXT: '' }))).toBe('unix:///saved.sock');
  });

  it('can be repeated after the current context has changed', () => {
    writeContext('saved', { Host: 'unix:///saved.sock' });
    write('config.json', { currentContext: 'saved' });
    const { selection } = find();
    write('config.json', { currentContext: 'other' });
    expect(endpointText(find(selection))).toBe('unix:///saved.sock');
  });

  it('explains a missing context', () => {
    expect(() => find({ DOCKER_CONTEXT: 'prod' })).toThrow(
      /^the Docker context "prod", selected by DOCKER_CONTEXT=prod, does not exist; list the contexts with "docker context ls", .*$/,
    );
  });

  it('ignores a broken configuration, as the docker client does', () => {
    write('config.json', '{"currentContext": ');
    expect(find().chosenBy).toBe('default');
  });
});

describe('encryption', () => {
  it('uses the certificates of a context', () => {
    writeContext('tls', { Host: 'tcp://host:2376', SkipTLSVerify: false }, ['ca', 'cert', 'key']);
    writeContext('trusting', { Host: 'tcp://host:2376', SkipTLSVerify: true });
    writeContext('plain', { Host: 'tcp://host:2375' });
    const { tls } = find({ DOCKER_CONTEXT: 'tls' });
    expect(tls).toMatchObject({ verify: true, ca: Buffer.from('tls ca'), key: Buffer.from('tls key') });
    expect(find({ DOCKER_CONTEXT: 'trusting' }).tls).toEqual({ verify: false });
    expect(find({ DOCKER_CONTEXT: 'plain' }).tls).toBeUndefined();
  });

  it.each(['1', '0', 'false', 'yes'])('is on with DOCKER_TLS_VERIFY=%s', (value) => {
    write('certificates/ca.pem', 'ca');
    const certificates = { DOCKER_CERT_PATH: join(directory, 'certificates') };
    const given = { DOCKER_HOST: 'tcp://host:1', DOCKER_TLS_VERIFY: value };
    expect(find({ ...given, ...certificates }).tls).toEqual({ verify: true, ca: Buffer.from('ca') });
    expect(() => find(given)).toThrow(
      /^DOCKER_TLS_VERIFY is set, but there is no ca\.pem in .*DOCKER_CERT_PATH/,
    );
  });

  it('is off with an empty DOCKER_TLS_VERIFY, and does not check with DOCKER_TLS', () => {
    expect(find({ DOCKER_HOST: 'tcp://host', DOCKER_TLS_VERIFY: '' }).tls).toBeUndefined();
    expect(find({ DOCKER_HOST: 'tcp://host', DOCKER_TLS: '1' }).tls).toEqual({ verify: false });
  });
});
