/** Files of private scenarios for tests. Each text that students must not see contains `secret`. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Matches everything that belongs to {@link privateFile}. */
export const PRIVATE_WORDS = /secret-|2A\.P1/i;

/** A server must not vote for two candidates of one term. */
const ONE_VOTE = `amongPuppets((world, server, a, b) => {
    world.record('secret-remark');
    a.becomeCandidate(9);
    b.becomeCandidate(9);
    for (const candidate of [a, b]) {
      candidate.sendRequestVote();
      world.run(100);
    }
    world.watch(100, RULE, () => null);
  })`;

/** The line of {@link privateFile} on which the other fields stand. */
export const FIELDS_LINE = 9;

/** @param fields - More fields of the scenario as code. They replace the usual ones. */
export function privateFile(fields = `play: ${ONE_VOTE}`, id = '2A.P1'): string {
  return `import { aLeader, amongPuppets, cluster, oneAmongPuppets } from 'raft-lab-kit/scenario';
const RULE = { id: 'secret-rule', sentence: 'secret-sentence', paper: 'secret-paper' };
let calls: number = 0;
const usual = { name: 'secret-name', title: 'secret-title', story: 'secret-story', kind: 'safety' };
const more = { points: 10, seeds: 2, sometimes: [], setup: oneAmongPuppets(3), play() {} };
export const scenarios = [{
  id: '${id}',
  ...usual, ...more,
  ${fields}
}];
`;
}

/** Writes files into a new folder, and returns the folder. */
export function folderWith(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'private-'));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return folder;
}
