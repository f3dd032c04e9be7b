import { expect, it } from 'vitest';
import { invalidTrial } from './campaign.fixture.ts';
import { CampaignNews } from './campaign-news.ts';
import { violationsOf } from './trial-line.ts';

function printing(): { readonly news: CampaignNews; readonly lines: readonly string[] } {
  const lines: string[] = [];
  return { news: new CampaignNews((text) => lines.push(text)), lines };
}

it('prints and counts a finding once, and confirms it without its sentence', () => {
  const { news, lines } = printing();
  const line = invalidTrial(7, 'stale-read', { opening: ['storms'] });
  news.announce(line);
  expect(news.findings).toBe(1);
  news.announce(line);
  news.confirm({ ...line, repeats: true }, violationsOf(line));
  const later = invalidTrial(8, 'stale-read');
  news.announce(later);
  news.confirm(later, []);
  expect(lines).toEqual([
    'opening (storms): violation: stale-read with seed 7',
    'opening (storms): "stale-read" saved in runs/seed-7 [reproducible]',
  ]);
});

it('confirms a finding that a later trial showed first', () => {
  const { news, lines } = printing();
  const { run: _, ...quick } = invalidTrial(2, 'stale-read', { repeats: false });
  const slow = invalidTrial(1, 'stale-read');
  news.announce(quick);
  news.announce(slow);
  news.confirm(slow, violationsOf(slow));
  news.confirm(quick, []);
  expect(lines.slice(1)).toEqual([
    'seed 1: "stale-read" saved in runs/seed-1',
    'seed 2: "stale-read" [the rerun differed]',
  ]);
});

it('does not announce an accepted violation as a finding', () => {
  const { news, lines } = printing();
  const violations = [{ signature: 'crash: x', sentence: 'n1 crashed', accepted: 'ticket 1' }];
  const line = invalidTrial(1, 'crash: x', { violations });
  news.announce(line);
  news.confirm(line, violations);
  expect([news.findings, lines]).toEqual([0, ['seed 1: known violation: n1 crashed']]);
});
