import { describe, expect, it } from 'vitest';
import { miscountedZip, plainZip, withBytes } from '../../testing/zips.test-helper.ts';
import type { SourceFiles } from '../lab-site.ts';
import { FakeBrowser, IN_2A, judgeStep, SKELETON, zipOf } from './storage.test-helper.ts';
import type { Work } from './work.ts';
import { WorkError } from './work-error.ts';

const VISIT = expect.objectContaining({ reason: 'At the start of a visit' });

describe('the storage', () => {
  it('has each change at the next visit of the same site', () => {
    const browser = new FakeBrowser();
    const work = browser.open();
    work.write('log.ts', 'mine');
    work.add('votes.ts', IN_2A.lab);
    work.remove('term.ts');
    expect(browser.open().files.value).toEqual({
      'raft.ts': 'raft\n',
      'log.ts': 'mine',
      'votes.ts': '',
    });
    expect(browser.open(SKELETON, '/other/lab.html').files.value).toEqual(SKELETON);
    expect(browser.send('beforeunload')).toBe(true);
  });

  it('has the last lab at the next visit, and does without it if the storage is denied', () => {
    const browser = new FakeBrowser();
    expect(browser.open().lab).toBeNull();
    browser.open().lab = '2C';
    expect(browser.open().lab).toBe('2C');
    browser.isDenied = true;
    browser.open().lab = '2D';
    expect(browser.open().lab).toBeNull();
  });

  it('opens version 1 of its format', () => {
    const browser = new FakeBrowser();
    browser.items.set(
      'raft-lab:/course/:work',
      '{"version":1,"files":{"raft.ts":"a"},"skeleton":{"raft.ts":"b"}}',
    );
    browser.items.set(
      'raft-lab:/course/:earlier',
      '{"version":1,"versions":[{"time":5,"reason":"r","files":{"raft.ts":"c"}}]}',
    );
    const { files, earlier } = browser.open({ 'raft.ts': 'b' });
    expect(files.value).toEqual({ 'raft.ts': 'a' });
    expect(earlier.value).toEqual([
      VISIT,
      expect.objectContaining({ time: 5, reason: 'r', files: { 'raft.ts': 'c' } }),
    ]);
  });

  it('combines the changes of two tabs, and keeps both versions of one file', () => {
    const browser = new FakeBrowser();
    const [one, other] = [browser.open(), browser.open()];
    one.write('log.ts', 'one');
    other.write('term.ts', 'other');
    browser.send('storage');
    expect(one.files.value).toEqual({ ...SKELETON, 'log.ts': 'one', 'term.ts': 'other' });
    expect(other.files.value).toEqual(one.files.value);
    expect(other.notice.value).toBeNull();
    one.write('log.ts', 'first');
    other.write('log.ts', 'second');
    const { files, earlier } = browser.open();
    expect([files.value['log.ts'], earlier.value[1]?.files['log.ts']]).toEqual(['second', 'first']);
    expect(other.notice.value).toContain('Another tab');
  });

  it('is written only for the files that the user of a tab changes, however outdated its view is', async () => {
    const typing = new FakeBrowser();
    const one = typing.open();
    one.write('log.ts', 'typed');
    const outdated = new FakeBrowser(typing.items);
    one.write('log.ts', 'typed on');

    const before = new Map(outdated.items);
    const other = outdated.open({ ...SKELETON, 'raft.ts': 'newer' });
    other.addService({ 'kv.ts': 'kv' });
    judgeStep(other, 1);
    await other.load([new File(['module'], 'Specify.tla')], IN_2A);
    other.write('term.ts', 'other');
    other.download();
    // The writes of the outdated tab arrive last.
    for (const [key, text] of outdated.items)
      if (before.get(key) !== text) typing.items.set(key, text);
    typing.send('storage');
    expect(one.files.value).toMatchObject({ 'log.ts': 'typed on', 'term.ts': 'other' });
  });

  it('says when it is denied, and the page still works', () => {
    const browser = new FakeBrowser();
    browser.isDenied = true;
    const work = browser.open();
    work.write('log.ts', 'mine');
    expect(work.notice.value).toContain('not saved');
    expect(browser.send('beforeunload')).toBe(false);
    work.reset();
    expect(work.earlier.value[0]?.files['log.ts']).toBe('mine');
  });

  it('keeps the stored work if its earlier version does not fit, and catches up later', () => {
    const browser = new FakeBrowser();
    const work = browser.open();
    work.write('log.ts', 'x'.repeat(500));
    browser.room = 400;
    work.reset();
    expect(work.notice.value).toContain('not saved');
    expect(browser.open().files.value['log.ts']).toHaveLength(500);
    browser.room = Infinity;
    work.write('term.ts', 'mine');
    expect(work.notice.value).toBeNull();
    const { files, earlier } = browser.open();
    expect(files.value).toEqual({ ...SKELETON, 'term.ts': 'mine' });
    expect(earlier.value[1]?.files['log.ts']).toHaveLength(500);
  });

  it.each([
    ['{"version":4,"work":"mine"}', 'a newer version of this page'],
    ['{"version":1,"files":{"raft.ts":"mi', 'damaged'],
  ])('never overwrites %s', (stored, notice) => {
    const browser = new FakeBrowser();
    browser.items.set('raft-lab:/course/:work', stored);
    const work = browser.open();
    work.write('log.ts', 'new');
    expect(work.notice.value).toContain(notice);
    expect([...browser.items.values()]).toContain(stored);
  });

  it('takes the untouched files from a changed skeleton, once', () => {
    const browser = new FakeBrowser();
    const old = browser.open();
    old.write('log.ts', 'mine');
    const newer = { 'raft.ts': 'raft 2', 'log.ts': 'log 2', 'kv.ts': 'kv' };
    const { files, notice, earlier } = browser.open(newer);
    expect(files.value).toEqual({ ...newer, 'log.ts': 'mine' });
    expect(notice.value).toContain(
      'Updated: raft.ts, term.ts, kv.ts. Kept as you wrote it: log.ts.',
    );
    expect(earlier.value[1]?.files).toEqual({ ...SKELETON, 'log.ts': 'mine' });
    old.write('log.ts', 'more');
    const again = browser.open(newer);
    expect([again.files.value, again.notice.value]).toEqual([{ ...newer, 'log.ts': 'more' }, null]);
  });
});

it.each(['Log.ts', 'notes.txt', '../a.ts', '/a.ts', '.a.ts', 'a:b.ts', 'contract/a.ts', ''])(
  'a new file cannot be named "%s"',
  (name) => {
    expect(() => new FakeBrowser().open().add(name, IN_2A.lab)).toThrow(WorkError);
  },
);

describe('loading', () => {
  const MINE = { 'raft.ts': 'é\nraft\n', 'lib/own.ts': 'own\n' };
  const below = (folder: string, files: SourceFiles): SourceFiles =>
    Object.fromEntries(Object.entries(files).map(([path, text]) => [folder + path, text]));

  it.each<readonly [string, Record<string, string | Uint8Array>]>([
    [
      'a folder above',
      {
        'hw/': '',
        ...below('hw/skeleton/', { ...MINE, 'contract/index.ts': 'x' }),
        'hw/labs/a.ts': 'a',
      },
    ],
    [
      'the files of macOS and npm',
      { ...MINE, '__MACOSX/raft.ts': '', '._raft.ts': '\0', 'node_modules/a/raft.ts': '' },
    ],
    ['the paths of Windows', { 'hw\\Raft.ts': MINE['raft.ts'], 'hw\\lib\\own.ts': 'own\n' }],
    ['BOM and CRLF', { ...MINE, 'raft.ts': '\uFEFFé\r\nraft\r\n' }],
    ['UTF-16', { ...MINE, 'raft.ts': Buffer.from('\uFEFFé\nraft\n', 'utf16le') }],
    ['an untouched skeleton beside it', { ...below('a/', SKELETON), ...below('b/', MINE) }],
  ])('finds the Raft in a zip with %s', async (_, files) => {
    const work = new FakeBrowser().open();
    expect(await work.load([zipOf(files)], IN_2A)).toBe('Loaded 2 files from my.zip.');
    expect(work.files.value).toEqual(MINE);
  });

  it('knows whether the last download is up to date, also in another tab and at the next visit', async () => {
    const browser = new FakeBrowser();
    const [work, other] = [browser.open(), browser.open()];
    expect([work.downloaded.value, work.needsDownload.value]).toEqual([null, false]);
    work.write('log.ts', 'mine');
    expect(work.needsDownload.value).toBe(true);
    work.download();
    browser.send('storage');
    for (const one of [work, other, browser.open()]) {
      expect(one.downloaded.value?.time).toEqual(expect.any(Number));
      expect(one.needsDownload.value).toBe(false);
    }
    work.write('log.ts', 'more');
    expect(browser.open().needsDownload.value).toBe(true);
  });

  it('downloads with a full storage, and ignores a damaged record of a download', async () => {
    const browser = new FakeBrowser();
    browser.items.set('raft-lab:/course/:downloaded', '{"version":1,"time":1e99,"files":{}}');
    const work = browser.open();
    expect([work.downloaded.value, work.notice.value]).toEqual([null, null]);
    browser.room = 0;
    work.write('log.ts', 'mine');
    expect(work.download().name).toBe('raft.zip');
  });

  it('gives back a download, and keeps the work that it replaces', async () => {
    const [from, work] = [new FakeBrowser().open(), new FakeBrowser().open()];
    from.write('votes.ts', 'é');
    work.write('log.ts', 'mine');
    expect(await work.load([await from.download()], IN_2A)).toContain('earlier versions');
    expect(work.files.value).toEqual(from.files.value);
    work.restore(work.earlier.value[0] ?? expect.fail(), IN_2A.lab);
    expect(work.files.value).toEqual({ ...SKELETON, 'log.ts': 'mine' });
    expect(work.earlier.value[0]?.files).toEqual(from.files.value);
  });

  it('adds the files that pack leaves out, and names those that it leaves out itself', async () => {
    const work = new FakeBrowser().open();
    const zip = zipOf({ 'raft.ts': 'mine', 'log.test.ts': '', 'schedules/a.json': '{}' });
    expect(await work.load([zip], IN_2A)).toContain('Left out: log.test.ts, schedules/a.json.');
    expect(work.files.value).toEqual({ ...SKELETON, 'raft.ts': 'mine' });
  });

  it('replaces only the single files that are picked', async () => {
    const work = new FakeBrowser().open();
    work.write('term.ts', 'mine');
    await work.load([new File(['a\r\n'], 'log (1).ts'), new File(['b'], 'votes.ts')], IN_2A);
    expect(work.files.value).toEqual({
      ...SKELETON,
      'term.ts': 'mine',
      'log.ts': 'a\n',
      'votes.ts': 'b',
    });
  });

  describe('with the module of lab 2S', () => {
    const MODULE = { 'Specify.tla': 'module\n' };

    it.each<readonly [string, File]>([
      ['a zip of the module alone', zipOf(MODULE)],
      [
        'a zip with it in a folder',
        zipOf({ 'hw/specify.tla': 'module\r\n', '__MACOSX/Specify.tla': '' }),
      ],
      ['a second download', new File(['\uFEFFmodule\r\n'], 'Specify (1).tla')],
      [
        'a file from Notepad',
        new File([Buffer.from('\uFEFFmodule\n', 'utf16le')], 'Specify.tla.txt'),
      ],
    ])('keeps the Raft, and takes the module from %s', async (_, file) => {
      const work = new FakeBrowser().open();
      work.write('log.ts', 'mine');
      await work.load([file], IN_2A);
      expect(work.files.value).toEqual({ ...SKELETON, 'log.ts': 'mine', ...MODULE });
    });

    it('keeps the module if a zip has only a Raft', async () => {
      const work = new FakeBrowser().open();
      work.write('Specify.tla', 'module\n');
      await work.load([zipOf(MINE)], IN_2A);
      expect(work.files.value).toEqual({ ...MINE, ...MODULE });
    });

    it('takes the module beside the Raft, and does not guess among others', async () => {
      const work = new FakeBrowser().open();
      const old = { 'old/Specify.tla': 'old' };
      const zip = zipOf({ ...below('a/', { 'raft.ts': 'mine', ...MODULE }), ...old });
      expect(await work.load([zip], IN_2A)).toBe('Loaded 2 files from my.zip.');
      expect(work.files.value).toEqual({ ...SKELETON, 'raft.ts': 'mine', ...MODULE });
      await expect(work.load([zipOf({ ...below('a/', MODULE), ...old })], IN_2A)).rejects.toThrow(
        'several TLA+ modules: a/Specify.tla, old/Specify.tla',
      );
    });

    it('downloads the module and the toy', async () => {
      const [from, work] = [new FakeBrowser().open(), new FakeBrowser().open()];
      from.write('Specify.tla', 'module\n');
      from.write('Toy.tla', 'toy');
      expect(await work.load([await from.download()], IN_2A)).toBe('Loaded 5 files from raft.zip.');
      expect(work.files.value).toEqual({ ...SKELETON, ...MODULE, 'Toy.tla': 'toy' });
    });
  });

  const many = Object.fromEntries(
    Array.from({ length: 11 }, (_, at) => [`${at}.ts`, 'x'.repeat(1e5)]),
  );
  it.each<readonly [string, readonly File[]]>([
    ['there is no raft.ts in my.zip. Found instead: raft.js.', [zipOf({ 'raft.js': '' })]],
    ['several Rafts: a/raft.ts, b/raft.ts', [zipOf({ 'a/raft.ts': 'a', 'b/raft.ts': 'b' })]],
    ['raft.ts: the file has 196 KB', [zipOf({ 'raft.ts': 'x'.repeat(200_000) })]],
    ['more than 1 MB of code', [zipOf({ 'raft.ts': '', ...many })]],
    ['raft.ts is not text', [zipOf({ 'raft.ts': new Uint8Array([0, 1, 200]) })]],
    ['a.zip is damaged', [new File([zipOf(MINE).slice(0, 90)], 'a.zip')]],
    [
      'raft.ts in a.zip is damaged',
      [new File([withBytes(plainZip({ 'raft.ts': 'one' }), 'one', 'two')], 'a.zip')],
    ],
    ['more than 65,535 files', [new File([miscountedZip({ 'raft.ts': '', x: '' })], 'a.zip')]],
    ["raft.ts is the kit's contract/raft.ts", [new File(['the\r\nhandlers\r\nof old'], 'raft.ts')]],
    ["raft.ts is the kit's contract/raft.ts", [zipOf({ 'raft.ts': 'the\nhandlers\nof Raft\n' })]],
    ['empty.zip is damaged', [new File([], 'empty.zip')]],
    ['a.tar.gz is not a .ts file', [new File([''], 'a.tar.gz')]],
    ['two files are versions of log.ts', [new File([''], 'log.ts'), new File([''], 'log (2).ts')]],
  ])('changes nothing, and says "%s"', async (text, picked) => {
    const work = new FakeBrowser().open();
    await expect(work.load(picked, IN_2A)).rejects.toThrow(text);
    expect(work.files.value).toEqual(SKELETON);
  });
});

describe('the service of lab 3', () => {
  const SERVICE = { 'kv.ts': 'kv\n', 'service/client.ts': 'client\n', 'service/map.ts': 'map\n' };
  const MINE = { ...SKELETON, ...SERVICE, 'log.ts': 'mine', 'service/client.ts': 'mine' };

  function begun(browser = new FakeBrowser()): Work {
    const work = browser.open();
    work.write('log.ts', 'mine');
    work.addService(SERVICE);
    work.write('service/client.ts', 'mine');
    return work;
  }

  it('joins the work without a remark, and stays in a visit without lab 3', () => {
    const browser = new FakeBrowser();
    for (const [work, earlier] of [
      [begun(browser), []],
      [browser.open(), [VISIT]],
    ] as const) {
      expect([work.files.value, work.notice.value, work.earlier.value]).toEqual([
        MINE,
        null,
        earlier,
      ]);
    }
    browser.isDenied = true;
    expect(begun(browser).files.value).toEqual(MINE);
  });

  it('follows a newer skeleton when the lab is opened again', () => {
    const browser = new FakeBrowser();
    begun(browser);
    const work = browser.open();
    work.addService({ ...SERVICE, 'service/client.ts': 'new', 'service/map.ts': 'new' });
    expect(work.files.value).toEqual({ ...MINE, 'service/map.ts': 'new' });
    expect(work.notice.value).toContain(
      'Updated: service/map.ts. Kept as you wrote it: service/client.ts.',
    );
  });

  it('and the Raft each survive a zip file with only the other', async () => {
    const work = begun();
    await work.load([zipOf({ 'a/raft.ts': 'other' })], IN_2A);
    expect(work.files.value).toEqual({ ...MINE, ...SKELETON, 'raft.ts': 'other' });
    await work.load([zipOf({ 'a/kv.ts': 'other' })], IN_2A);
    const both = { 'raft.ts': 'other', 'kv.ts': 'other' };
    expect(work.files.value).toEqual({ ...SKELETON, ...SERVICE, ...both });
  });

  it('comes back from a download, also before the lab is opened', async () => {
    const work = new FakeBrowser().open();
    await work.load([await begun().download()], IN_2A);
    work.addService(SERVICE);
    expect([work.files.value, work.notice.value]).toEqual([MINE, null]);
  });

  it.each(['log.ts', 'service/log.ts'])('takes a single file as %s in its lab', async (path) => {
    const work = begun();
    work.write('service/log.ts', 'mine');
    await work.load([new File(['other'], 'log.ts')], { ...IN_2A, shown: { [path]: 'mine' } });
    expect(work.files.value).toEqual({ ...MINE, 'service/log.ts': 'mine', [path]: 'other' });
  });

  it('takes a single file into its folder', async () => {
    const work = begun();
    await work.load([new File(['other'], 'client (1).ts')], IN_2A);
    expect(work.files.value).toEqual({ ...MINE, 'service/client.ts': 'other' });
  });
});
