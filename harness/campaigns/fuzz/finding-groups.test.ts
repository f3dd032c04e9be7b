import { expect, it } from 'vitest';
import { campaignOf, invalidTrial } from './campaign.fixture.ts';
import { groupFindings } from './finding-groups.ts';
import { campaignPage } from './reports/formats.fixture.ts';

/** Each trial is `SIGNATURE FAULT,FAULT`, with the kind before a slash if it differs. */
function campaignWith(trials: readonly string[]) {
  const lines = trials.map((text, i) => {
    const [name = '', faults = ''] = text.split(' ');
    const [shape = '', signature = shape] = name.split('/');
    return invalidTrial(i + 1, signature, {
      faults: faults.split(','),
      violations: [{ shape, signature, sentence: text }],
    });
  });
  return campaignOf(lines);
}

it.each([
  [['stale-read power,clock', 'stale-read power,pause', 'lost-write kill,power'], ['stale-read+lost-write']],
  [
    ['stale-read pause', 'lost-write power'],
    ['stale-read', 'lost-write'],
  ],
  [
    ['stale-read pause,clock', 'lost-write power,clock'],
    ['stale-read', 'lost-write'],
  ],
  [
    ['stale-read kill', 'stale-read pause', ...Array<string>(3).fill('lost-write power')],
    ['stale-read', 'lost-write'],
  ],
  [
    ['stale-read power', 'crashes/SIGSEGV power'],
    ['stale-read', 'SIGSEGV'],
  ],
  [
    ['missed-event/gap kill', 'missed-event/overtaken kill'],
    ['gap', 'overtaken'],
  ],
])('the trials %j show %j', (trials, expected) => {
  const groups = groupFindings(campaignWith(trials).findings);
  expect(groups.map((group) => group.map(({ signature }) => signature).join('+'))).toEqual(expected);
});

it('a group counts as one finding, with one command in sight and an entry for each kind', () => {
  const campaign = campaignWith(['stale-read power', 'lost-write power']);
  expect(campaign.verdict.sentence).toBe('INVALID: 1 finding in 2 trials');
  const [visible = '', ...folded] =
    campaignPage(campaign, 'out').split('<article')[1]?.split('<details') ?? [];
  expect(visible.replaceAll(/<[^>]*>/g, '').match(/faultline \w+/g)).toEqual(['faultline why']);
  expect(folded.join()).toMatch(/signature[^}]*stale-read.*signature[^}]*lost-write/s);
});
