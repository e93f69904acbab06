import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeSlow } from '../../testing/exam.test-helper.ts';
import { read, zipped } from './exports.test-helper.ts';
import { FILES_MAX } from './handed-in.ts';
import { both } from './hostile-exports.test-helper.ts';
import { raft, under } from './shapes.test-helper.ts';

describeSlow('a folder', () => {
  it('cannot make a billion paths out of links', async () => {
    const folder = both(raft('mal'));
    for (let at = 0; at < 30; at += 1) {
      mkdirSync(join(folder, `mal/${at}`));
      for (const name of 'ab') symlinkSync(`../${at + 1}`, join(folder, `mal/${at}/${name}`));
    }
    mkdirSync(join(folder, 'mal/30'));
    const { all } = await read(folder);
    expect(all).toMatchObject([{ rafts: ['ada'] }, { rafts: ['too many files'] }]);
  });

  it.each(['mal', 'mal_102_assignsubmission_file_'])(
    'in the archive of a class has a limit of files: %s',
    async (name) => {
      const names = Array.from({ length: 2 * FILES_MAX }, (_, at) => `${name}/${at}`);
      const many = Object.fromEntries(names.map((one) => [one, new Uint8Array()]));
      const { all } = await read(
        zipped('class.zip', { ...under('ada', raft('ada')), ...under('bo', raft('bo')), ...many }),
      );
      expect(all).toMatchObject([{ rafts: ['ada'] }, {}, { rafts: ['too many files'] }]);
    },
  );
});
