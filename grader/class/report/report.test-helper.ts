import type { Manifest } from '../manifest.ts';

export const manifest: Manifest = {
  version: 1,
  kit: '1.2.3',
  kitHash: 'abcdef',
  node: 'v20',
  firstSeed: 1,
  seeds: null,
  saltHash: null,
  sandbox: 'none',
  labs: [],
  shard: null,
  regrade: null,
  courseFile: null,
  term: null,
  replaces: [],
};
