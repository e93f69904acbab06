/** The files that the skeleton has complete. A report names none of their lines. */
const GIVEN_FILES = [
  'assert.go',
  'effects.go',
  'assert.ts',
  'effects.ts',
  'extensions/layer.ts',
  'service/effects.ts',
  'service/map.ts',
];

export function isGivenFile(file: string): boolean {
  return GIVEN_FILES.includes(file);
}
