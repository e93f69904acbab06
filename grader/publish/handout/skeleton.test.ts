import { expect, it } from 'vitest';
import { jsonText } from './files.ts';
import { changedStubs, stubChecksums, wholeSkeleton } from './kit-files.ts';

const skeleton = await wholeSkeleton();

// It has no tag `renew`, so that a routine command never records a filled-in stub.
it('the skeleton is the one that may be handed out', async () => {
  await expect(jsonText(stubChecksums(skeleton))).toMatchFileSnapshot('./skeleton-checksums.json');
});

/** Returns the path of the edited file if it counts as changed. */
function changedBy(path: string, find: RegExp, replace: string): readonly string[] {
  const edited = new Map(skeleton).set(path, `${skeleton.get(path) ?? ''}`.replace(find, replace));
  return changedStubs(edited).filter((one) => one === path);
}

it.each([
  ['skeleton/log.ts', /return notWrittenYet.*/, 'return 0;'],
  ['skeleton/quorum.ts', /return notWrittenYet/, 'if (true) return true;\n$&'],
  ['skeleton/service/reads.ts', /return notWrittenYet.*/, 'return 0;'],
  ['skeleton/Specify.tla', /== NotWrittenYet/, '== TRUE'],
  ['skeleton/go/log.go', /^\t.*NotWrittenYet\(.*/im, 'return 0'],
  ['skeleton/log.ts', /return notWrittenYet/, '// return state.log.length;\n$&'],
  ['skeleton/log.ts', /return notWrittenYet/, '/* const last = log.at(-1); */ $&'],
  ['skeleton/go/log.go', /^\t.*NotWrittenYet\(/im, '\t// return len(s.Log)\n$&'],
  ['skeleton/go/log.go', /^\t.*NotWrittenYet\(/im, '\t/*\n\ts.Log = nil\n\t*/\n$&'],
  ['skeleton/my-raft.ts', /^/, 'export const mine = 1;'],
])('an answer in %s is found', (path, stub, answer) => {
  expect(changedBy(path, stub, answer)).toEqual([path]);
});

it('a new comment is no answer', () => {
  const commented = `${skeleton.get('skeleton/log.ts')}`.replace('/**', '/** Mind the index.');
  const edited = new Map(skeleton).set('skeleton/log.ts', commented);
  expect(stubChecksums(edited)).toEqual(stubChecksums(skeleton));
});
