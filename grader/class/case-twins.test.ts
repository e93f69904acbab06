import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { refuseCaseTwins } from './grade-class.ts';
import { writeOnce } from './intake/open-submission.ts';

it('two submissions must not share a folder on a disk that ignores case', () => {
  const refuse = (...ids: string[]): void =>
    refuseCaseTwins(
      ids.map((id) => ({ id })),
      'results',
    );
  expect(() => refuse('ada', 'bob')).not.toThrow();
  expect(() => refuse('Ada', 'bob', 'ada')).toThrow('Ada and ada differ only in case');
});

it('a file of a Raft may be written twice, but never with another content', async () => {
  const path = join(temporaryFolder(), 'parts', 'log.ts');
  await writeOnce(path, Buffer.from('one'));
  await expect(writeOnce(path, Buffer.from('one'))).resolves.toBeUndefined();
  await expect(writeOnce(path, Buffer.from('other'))).rejects.toThrow('EEXIST');
});
