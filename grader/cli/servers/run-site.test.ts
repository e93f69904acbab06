import { expect, it } from 'vitest';
import { audienceOf } from './run-site.ts';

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
