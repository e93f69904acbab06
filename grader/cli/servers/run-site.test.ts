import { expect, it } from 'vitest';
import { folderWith } from '../../output/disk.test-helper.ts';
import { audienceOf, checkIsSite } from './run-site.ts';

it.each([
  [{}, 'students'],
  [{ out: 'site', url: 'https://example.edu/raft/' }, 'students'],
  [{ out: 'site', serve: true }, 'students'],
  [{ serve: true }, 'everybody'],
  [{ serve: true, for: 'students' }, 'students'],
  [{ out: 'site', for: 'everybody' }, 'everybody'],
] as const)('a site with the options %j is for %s', (flags, audience) => {
  expect(audienceOf(flags)).toBe(audience);
});

it('replaces only an earlier site of the kit', () => {
  const at = folderWith({
    'mine/index.html': '',
    'kit/assets/prelude.js': '',
    'kit/assets/recorder.js': '',
  });
  expect(() => checkIsSite(at('mine'))).toThrow('has files, but no site of the kit');
  for (const name of ['kit', 'missing']) expect(() => checkIsSite(at(name))).not.toThrow();
});
