import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { miscountedZip, plainZip, withBytes } from '../../testing/zips.test-helper.ts';
import { newFolder } from '../samples.test-helper.ts';
import { read } from './exports.test-helper.ts';
import { onDisk } from './shapes.test-helper.ts';

const raftOf = (owner: string) => ({ [`${owner}/raft.ts`]: `export const raft = '${owner}';` });

function saved(zip: Buffer): string {
  const path = join(newFolder(), 'class.zip');
  writeFileSync(path, zip);
  return path;
}

describe('a zip whose count of entries has wrapped around', () => {
  it('has the whole class', async () => {
    const { all } = await read(
      saved(miscountedZip({ ...raftOf('ada'), ...raftOf('bo'), ...raftOf('cy') })),
    );
    expect(all).toMatchObject([{ rafts: ['ada'] }, { rafts: ['bo'] }, { rafts: ['cy'] }]);
  });

  it("has a student's Raft behind the packages", async () => {
    const files = {
      'ada.zip': miscountedZip({ 'ada/node_modules/a.js': '', ...raftOf('ada') }),
      'bo.zip': plainZip(raftOf('bo')),
    };
    expect((await read(onDisk(files))).all).toMatchObject([{ rafts: ['ada'] }, { rafts: ['bo'] }]);
  });
});

it('a damaged file in a zip is not graded as code', async () => {
  const zip = withBytes(plainZip({ ...raftOf('ada'), ...raftOf('bo') }), "= 'bo'", "# 'bo'");
  const { all } = await read(saved(zip));
  expect(all).toMatchObject([{ rafts: ['ada'] }, { rafts: ['a broken archive'] }]);
});

describe('a name in a code page', () => {
  const list = [{ name: 'João Dias' }, { name: 'José Paz' }];
  const zip = plainZip({ ...raftOf('Jo?o Dias'), ...raftOf('Jos? Paz') });
  // Code page 850 has `é` in the same place as 437, which is the default of the format, and `ã` in another.
  const in850 = withBytes(
    withBytes(zip, 'Jo?o Dias/', 'Jo\xc6o Dias/'),
    'Jos? Paz/',
    'Jos\x82 Paz/',
  );

  it('is named as the cause if it matches nobody', async () => {
    const { remarks } = await read(saved(in850), { list });
    expect(remarks).toContainEqual(expect.stringMatching(/unknown encoding.*: Jo╞o Dias\.$/));
  });
});
