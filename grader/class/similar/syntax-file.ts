/** The file syntax.txt of a submission: its fingerprints, and the lines that they come from. */

export interface CodeFingerprint {
  readonly hash: string;
  /** The lines of code that the fingerprint comes from. Line numbers continue across files, see `textsIn`. */
  readonly lines: readonly number[];
}

/** Returns a line such as `1a2b3c4d 17 18 20`. */
export function fingerprintText({ hash, lines }: CodeFingerprint): string {
  return [hash, ...lines].join(' ');
}

export function readFingerprints(content: string): readonly CodeFingerprint[] {
  return content
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const [hash = '', ...lines] = line.split(' ');
      return { hash, lines: lines.map(Number) };
    });
}

/** Returns hashes as a sorted set of numbers, which takes a tenth of the memory. */
export function packed(hashes: readonly string[]): Uint32Array {
  return Uint32Array.from(
    new Set(hashes.map((hash) => Number.parseInt(hash.slice(0, 8), 16))),
  ).sort();
}

/** Reads only the hashes of syntax.txt. */
export function readHashes(content: string): Uint32Array {
  return packed(content.match(/^\w+/gm) ?? []);
}
