// Before `npm publish`: writes the URL of the git remote `origin` to `repository` in package.json, which the package page uses to
// resolve links and images. After publishing, `npm pkg delete repository` removes it.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';

const { stdout } = spawnSync('git', ['remote', 'get-url', 'origin'], { encoding: 'utf8' });
const origin = stdout?.trim() ?? '';
// Convert git@host:owner/name.git and ssh://git@host:22/owner/name.git to https://host/owner/name.git.
const address = origin
  .replace(/^[\w.-]+@([\w.-]+):/, 'https://$1/')
  .replace(/^ssh:\/\/(?:[^/@]+@)?([^/:]+)(?::\d+)?/, 'https://$1');
if (!/^https?:\/\/./.test(address)) {
  const found = origin === '' ? 'there is no git remote origin' : `the git remote origin is ${origin}`;
  process.stderr.write(
    `The package page needs the public address of the repository, but ${found}.\nSet it first: git remote set-url origin https://HOST/OWNER/NAME.git\n`,
  );
  process.exit(1);
}
const url = new URL(address);
// On a CI server, the remote URL may contain a token.
url.username = '';
url.password = '';
const manifest = JSON.parse(readFileSync('package.json', 'utf8'));
manifest.repository = { type: 'git', url: `git+${url}` };
writeFileSync('package.json', `${JSON.stringify(manifest, null, 2)}\n`);
