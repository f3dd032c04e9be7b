// The verdict's rules on the facts of simulated runs. The stores are in harness/cli/end-to-end/testdata/, where end-of-run.release.test.ts and
// node-lifecycle.e2e.test.ts check that a live run collects such facts.

import { describe, expect, it } from 'vitest';
import { verdictText } from '../../reports/model/verdict/verdict-text.ts';
import { checkStoredRun, unpackRun } from './stored-run.fixture.ts';

async function verdictOf(name: string): Promise<string> {
  return verdictText(await checkStoredRun(await unpackRun(name)), undefined, true, false);
}

describe('a mail service', () => {
  it.each([
    [
      'fails another assertion after the quiet time than its control run',
      'resends',
      /^INVALID.*a mail was sent twice.*it had held before the quiet time/,
    ],
    [
      'always sheds load, and has a new error after its restart',
      'half-broken',
      /^INVALID: n1 keeps failing calls: in the closing laps, \d+ of \d+ calls of "mail" fail: HTTP 503, or: HTTP 500/,
    ],
    [
      'always sheds load',
      'sheds',
      /^VALID[^]*"mail" failed while no fault was active: HTTP 503 \(\d+ times\)/,
    ],
    [
      'stays slow',
      'drags',
      /^INVALID: n1 stayed slow: .*"mail" was \d\d? ms in the warm-up, and still 4\d\d ms/,
    ],
    [
      'stays slower than its latency limit',
      'drags-past-limit',
      /^INVALID: n1 stayed slow: .* still 4\d\d ms/,
    ],
    [
      'uses up a quota',
      'runs-out',
      /^UNKNOWN.*did not recover.*the load alone has the same effect, as with a quota/,
    ],
    [
      'stops serving some time after its restart',
      'wedges',
      /^INVALID: n1 did not come back: .* after the quiet time these calls fail: HTTP 401/,
    ],
    ['drops a mail from its backlog', 'drops', /^INVALID.*a mail is missing/],
  ])('that %s', async (_, name, verdict) => {
    expect(await verdictOf(`mailer/${name}`)).toMatch(verdict);
  });
});

describe('a worker with a restart policy', () => {
  it.each([
    ['may notice a broken connection late', 'late-exit', /^VALID[^]*worker exited .*\(once\)/],
    ['may not die from a signal', 'signal', /^INVALID: worker crashed with SIGABRT/],
    ['may not stay in a crash loop', 'crash-loop', /^INVALID: worker crashed with exit code 7/],
    ['may not exit after a fault elsewhere', 'fault-elsewhere', /^INVALID: worker crashed with exit code 5/],
  ])('%s', async (_, name, verdict) => {
    expect(await verdictOf(`worker/${name}`)).toMatch(verdict);
  });
});
