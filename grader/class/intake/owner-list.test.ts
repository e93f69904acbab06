import { expect, it } from 'vitest';
import { fileOf, read, zipped } from './exports.test-helper.ts';
import { type Files, onDisk, raft, under, zip } from './shapes.test-helper.ts';
import { findSubmissions } from './submissions.ts';

/** An export of Stud.IP. Each row has a file, a first name and a time of day. */
function studIp(files: Files, ...rows: readonly (readonly [string, string, string])[]): Files {
  const lines = rows.map(
    ([file, name, time]) => `${file};150;${name};Li;0;02.12.2026 ${time};Abgabe/${file}`,
  );
  const list = ['\uFEFFName;Größe;Vorname;Nachname;Downloads;Datum;Pfad', ...lines].join('\n');
  return { ...under('Abgabe', files), ...fileOf('archive_filelist.csv', list) };
}

const zips = { 'raft.zip': zip(raft('a')), 'raft[1].zip': zip(raft('b')) };

it.each(['', 'Download/'])(
  'the list of Stud.IP in "%s" names the owners and times',
  async (folder) => {
    const files = studIp(zips, ['raft.zip', 'Al', '22:15'], ['raft[1].zip', 'Bo', '09:00']);
    const path = zipped('export.zip', folder === '' ? files : under('Download', files));
    const { all, remarks } = await read(path, {
      list: [{ name: 'Bo Li', login: 'bo' }, { name: 'Al Li' }],
    });
    expect(all).toMatchObject([
      { id: 'Al Li', rafts: ['a'], submitted: '2026-12-02T22:15:00' },
      { id: 'Bo Li', rafts: ['b'], people: [{ login: 'bo' }] },
    ]);
    expect(remarks.at(-1)).toBe(
      'Took the owners of the files from this list: archive_filelist.csv.',
    );
  },
);

it('the later of two archives counts, and a remark warns of namesakes', async () => {
  const files = studIp(zips, ['raft.zip', 'Al', '22:15'], ['raft[1].zip', 'Al', '09:00']);
  const { all, remarks } = await read(onDisk(files));
  expect(all).toMatchObject([{ id: 'Al Li', rafts: ['a'] }]);
  expect(remarks.at(-1)).toMatch(/namesakes.*: Al Li\.$/);
});

it('the loose files of a student are one attempt, with their own names', async () => {
  const loose = {
    ...fileOf('raft[1].ts', `/* 'a' */ import "./log.ts";`),
    ...fileOf('log[1].ts', 'export {};'),
  };
  const files = studIp(loose, ['raft[1].ts', 'Al', '22:15'], ['log[1].ts', 'Al', '22:16']);
  expect((await read(onDisk(files))).all).toEqual([
    { id: 'Al Li', people: [{ name: 'Al Li' }], submitted: '2026-12-02T22:16:00', rafts: ['a'] },
  ]);
});

it('any list with the names of most files names their owners', async () => {
  const list = fileOf('index.csv', 'Upload,Username\nraft.zip,al\nraft[1].zip,bo');
  const roster = [{ login: 'al' }, { login: 'bo' }];
  const { all } = await read(onDisk({ ...zips, ...list }), { list: roster });
  expect(all).toMatchObject([
    { id: 'al', rafts: ['a'] },
    { id: 'bo', rafts: ['b'] },
  ]);
});

it.each([
  ['reviewers', 'Username,File to review\nal,bo.zip\nbo,al.zip'],
  ['graders', 'File,Name\nal.zip,Tom Tutor\nbo.zip,Tom Tutor'],
  ['partners', 'File,Username\nal.zip,cy\nal.zip,al\nbo.zip,bo'],
])('a list of %s changes no owner', async (_, text) => {
  const files = { 'al.zip': zip(raft('a')), 'bo.zip': zip(raft('b')), ...fileOf('x.csv', text) };
  for (const list of [null, [{ login: 'al' }, { login: 'bo' }]]) {
    expect((await read(onDisk(files), { list })).all).toMatchObject([
      { id: 'al', rafts: ['a'] },
      { id: 'bo', rafts: ['b'] },
    ]);
  }
});

it('a remark warns of namesakes if a loose file replaces another', async () => {
  const loose = { ...fileOf('raft.ts', `/* 'a' */`), ...fileOf('raft[1].ts', `/* 'b' */`) };
  const files = studIp(loose, ['raft.ts', 'Al', '09:00'], ['raft[1].ts', 'Al', '22:15']);
  expect((await read(onDisk(files))).remarks.at(-1)).toMatch(/namesakes.*: Al Li\.$/);
});

it('the listed files of a student keep their folders', async () => {
  const files = {
    ...under('17', { ...raft('a'), ...fileOf('old/raft.ts', `/* 'b' */`) }),
    ...under('18', raft('c')),
    ...fileOf('x.csv', 'File,Username\n17/raft.ts,al\n17/old/raft.ts,al\n18/raft.ts,bo'),
  };
  const { submissions, close } = await findSubmissions(onDisk(files));
  const paths = (await submissions[0]?.attempts[0]?.files())?.map(({ path }) => path);
  close();
  expect(paths?.sort()).toEqual(['old/raft.ts', 'raft.ts']);
});

it("a student's list changes no owner", async () => {
  const files = {
    ...under('al', { ...raft('a'), ...fileOf('archive_filelist.csv', '"broken') }),
    ...under('bo', raft('b')),
    ...fileOf('index.csv', 'Upload,Username\ncy.zip,al'),
    'cy.zip': zip(raft('c')),
  };
  expect((await read(onDisk(files))).all).toMatchObject([{ id: 'al' }, { id: 'bo' }, { id: 'cy' }]);
});

it('an unchanged skeleton beside a Raft is no other student', async () => {
  const skeleton = onDisk(raft('given'));
  const files = {
    ...under('al/starter', raft('given')),
    ...under('al/mine', raft('a')),
    ...under('bo', { 'handout.zip': zip(raft('given')), 'bo.zip': zip(raft('b')) }),
    ...under('ed', { 'given/lab.zip': zip(raft('given')), 'mine/lab.zip': zip(raft('e')) }),
    ...under('fy', { '1_task/a.zip': zip(raft('older')), '2_submissions/b.zip': zip(raft('f')) }),
    ...under('two/cy', raft('c')),
    ...under('two/di', raft('d')),
  };
  const { all, remarks } = await read(onDisk(files), { skeleton });
  expect(all).toContainEqual(expect.objectContaining({ id: 'fy', rafts: ['f'] }));
  expect(remarks).toEqual([expect.stringMatching(/may hold several students.*: two\.$/)]);
});
