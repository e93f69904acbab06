import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeSlow, LONG_MS } from '../../testing/exam.test-helper.ts';
import { deadLinks, unfinishedPages } from './links.test-helper.ts';
import { makeSite } from './make.ts';

describeSlow('the whole site for everybody', () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-lab-site-'));
  beforeAll(async () => void (await makeSite(folder, 'everybody')), LONG_MS);

  it('has only links that lead somewhere', () => {
    expect(deadLinks(folder)).toEqual([]);
  });

  it('has every finding in its page', () => {
    expect(unfinishedPages(folder)).toEqual([]);
  });

  it('says where the API begins, and what each module is for', () => {
    const page = readFileSync(join(folder, 'modules.html'), 'utf8');
    expect(page).toMatch(/Where to begin.*href="[^"]*gradeFolder\.html"/s);
    expect(page).toContain('The contract between a Raft server and everything around it.');
    expect(page).not.toContain('<dd class="tsd-member-summary"></dd>');
  });
});
