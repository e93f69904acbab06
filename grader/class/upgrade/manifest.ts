/** Upgrades the `manifest.json` of any release. The caller validates the result. */
import { type UpgradeChain, unchanged, upgrade } from './chain.ts';

type StoredManifest = { readonly version: number };

const CHAIN: UpgradeChain<StoredManifest> = [
  unchanged, // Version 2 adds `course` and `privateHash`.
  (manifest) => ({ courseFile: null, replaces: [], ...manifest }), // Version 3 adds the links within a term.
];

/** The version that the kit writes. */
export const MANIFEST_VERSION = CHAIN.length + 1;

export function upgradedManifest(stored: StoredManifest): StoredManifest {
  return upgrade(stored, CHAIN);
}
