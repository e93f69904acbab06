import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { writeFiles } from '../../../output/folder.ts';
import { ROOT } from '../../../sandbox/root.ts';
import { raftLab } from '../../../testing/run.test-helper.ts';
import { filesOf, jsonText } from '../files.ts';
import { kitText } from '../kit-files.ts';
import { studentTsconfig } from '../students.ts';
import { parseChapter } from './chapter.ts';
import { lateStages, raftIds, root, stages } from './solution.test-helper.ts';
import { solutionFiles, trackOf } from './solution.ts';

/** Names that belong to the solution of a lab, and so to no earlier one. */
const NAMES_OF: Readonly<Record<string, RegExp>> = {
  '2B': /\b(apply|accepted|commitTo|isUpToDate)\(|\.(nextIndex|matchIndex|entries|leaderCommit)\b/,
  '2C': /\bpersist\(|\bdisk\b|\bconflict(Index|Term)\b/,
  '2D': /\brestore\(|\blastIncluded|\.snapshot\b/,
  '2E': /'config'|'noop'/,
  '3B': /\bnotLeader\b|\bleaderId\b/,
  '3C': /\b(saveSnapshot|giveUp|register)\(/,
  '3D': /\b(commitIndex|probe)\b/,
};

it('every folder in labs/solutions/ is a model solution', () => {
  const folders = readdirSync(join(ROOT, 'labs/solutions')).filter((name) => name !== 'README.md');
  expect(folders.sort()).toEqual([...stages.map(({ lab }) => lab), '2G', '2S', 'go'].sort());
});

describe.each(stages)('the model solution of $lab', (stage) => {
  const { files, ids, solved } = stage;
  const later = ids.filter((id) => !solved.includes(id));
  const chapter = ids === raftIds ? /^(?!raft\.|kv\.)[a-z]+\.ts$/ : /^service\/(?!map\.)/;
  const chapters = [...files].filter(([name]) => chapter.test(name));

  /** Pairs each declaration of the skeleton with that of the solution. */
  async function pairs() {
    const all = chapters.map(async ([file, text]) => {
      const { declarations } = parseChapter(text);
      return parseChapter(await kitText(`skeleton/${file}`)).declarations.map((given) => {
        return { given, now: declarations.find(({ name }) => name === given.name) };
      });
    });
    return (await Promise.all(all)).flat();
  }

  it('has the files of the skeleton, and changes only its own chapters', async () => {
    const others =
      ids === raftIds
        ? /^(go|disk|extensions|service)\/|^kv\.|\.tla$/
        : /^(go|disk|extensions)\/|\.tla$/;
    const names = (await filesOf(join(ROOT, 'skeleton'))).filter((name) => !others.test(name));
    expect([...files.keys()]).toEqual([...names, 'README.md']);
    for (const name of names.filter((one) => !chapter.test(one))) {
      expect(files.get(name)).toBe(await kitText(`skeleton/${name}`));
    }
  });

  it('has no stub and no task of a solved lab', () => {
    const id = `(${solved.join('|')})`;
    const task = new RegExp(`notWrittenYet\\(.*'${id}'|Write this in lab ${id}|Lab ${id}:`);
    expect(chapters.filter(([, text]) => task.test(text)).map(([name]) => name)).toEqual([]);
  });

  it('keeps the stubs of later labs, every pointer to them, and the quotes of the paper', async () => {
    for (const { given, now } of await pairs()) {
      if (later.some((id) => given.code.includes(`'${id}')`))) expect(now).toEqual(given);
      const pointers = later.filter((id) => new RegExp(`\\b${id}\\b`).test(given.comment));
      const quotes = given.comment.match(/^(Paper|Spec) .*/gm) ?? [];
      for (const text of [...pointers, ...quotes]) expect(now?.comment, given.name).toContain(text);
    }
  });

  it("has nothing of a later lab's solution", async () => {
    const given = new Set((await pairs()).map((pair) => pair.given.code));
    const written = chapters
      .flatMap(([, text]) => parseChapter(text).declarations.map(({ code }) => code))
      .filter((code) => !given.has(code));
    const has = (id: string): boolean => written.some((code) => NAMES_OF[id]?.test(code));
    expect(ids.filter(has)).toEqual(solved.slice(1));
  });
});

it.each(lateStages)(
  'the solution of $lab has nothing of a later lab',
  async ({ files, solved }) => {
    let written = '';
    for (const [name, text] of files) {
      const given = await kitText(`skeleton/${name}`).catch(() => '');
      if (text !== given) written += text.replace(/\/\*.*?\*\//gs, '');
    }
    expect(written).not.toContain('notWrittenYet');
    expect(written.includes('PreVote')).toBe(solved.includes('2F'));
    expect(/voters|Joint|Learner/.test(written)).toBe(solved.includes('2G'));
    expect(/ownMatchIndex|Stored/.test(written)).toBe(solved.includes('2H'));
  },
);

it("all pass the students' type checker, Biome and the example test", async () => {
  const { vcs: _, ...biome } = JSON.parse(await kitText('biome.json'));
  writeFileSync(join(root, 'biome.json'), jsonText(biome));
  writeFileSync(join(root, 'tsconfig.json'), studentTsconfig());
  writeFileSync(join(root, 'package.json'), jsonText({ type: 'module' }));
  symlinkSync(join(ROOT, 'node_modules'), join(root, 'node_modules'), 'junction');
  const run = execa({ cwd: root, preferLocal: true, localDir: ROOT, env: { NO_COLOR: '1' } });
  await run`tsc --incremental false --tsBuildInfoFile null`;
  await run({ localDir: join(ROOT, '.ci/tools') })`biome ci --error-on-warnings skeleton`;
  // The example tests a Raft, which the solutions of lab 3 do not have.
  const { stdout } =
    await run`vitest run skeleton/2 --dir skeleton --maxWorkers 1 --no-isolate --no-cache`;
  expect(stdout).toContain(`${trackOf('2A').length} passed`);
});

describe('class grade --base', () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-base-'));
  const grade = (base: string, out: string) => {
    const options = ['--scenario=2A.6', '--seeds=1', '--sandbox=none', '--jobs=1'];
    return raftLab(
      'class',
      'grade',
      join(folder, 'class'),
      ...options,
      '--out',
      out,
      '--base',
      base,
    );
  };

  it('does not list two users of a released solution as similar', async () => {
    const files = await solutionFiles('2B');
    for (const student of ['ada', 'bob']) await writeFiles(join(folder, 'class', student), files);
    await grade(join(root, 'skeleton/2B'), join(folder, 'results'));
    const report = readFileSync(join(folder, 'results/report.html'), 'utf8');
    expect(report).not.toContain('similar/1.html');
    // Without the released solution, none of their code remains.
    expect(report).toMatch(/Not compared, because there is too little code.*ada.*bob/);
  });

  it('refuses a folder without a Raft', async () => {
    const { code, text } = await grade(folder, join(folder, 'refused'));
    expect([code, text]).toEqual([2, expect.stringContaining('It has no raft.ts or raft.go.')]);
  });
});

describe('kit solution', () => {
  it('writes a new folder, and never into one that has files', async () => {
    const out = join(mkdtempSync(join(tmpdir(), 'raft-solution-')), 'for students/2B');
    expect((await raftLab('kit', 'solution', '2b', '--out', out)).code).toBe(0);
    expect(await filesOf(out)).toEqual([...(await solutionFiles('2B')).keys()].sort());

    writeFileSync(join(out, 'log.ts'), 'mine');
    const again = await raftLab('kit', 'solution', '2C', '--out', out);
    expect(again).toMatchObject({ code: 2, text: expect.stringContaining('not an empty folder') });
    expect(readFileSync(join(out, 'log.ts'), 'utf8')).toBe('mine');
  });

  it.each([
    ['typescript', ['Specify.tla', 'extensions']],
    ['go', ['steady_leader.go']],
  ])('has only the optional labs of the course, in %s', async (language, expected) => {
    const folder = mkdtempSync(join(tmpdir(), 'raft-solution-'));
    const [out, course] = [join(folder, '2A'), join(folder, 'course.yaml')];
    writeFileSync(course, 'version: 1\nlabs: { 2A: {}, 2F: {}, 2S: {} }\n');
    await raftLab(
      'kit',
      'solution',
      '2A',
      '--out',
      out,
      '--course',
      course,
      '--language',
      language,
    );
    const optional = /^(Specify|extensions|disk|kv|service|steady|with_joint)/;
    expect(readdirSync(out).filter((name) => optional.test(name))).toEqual(expected);
  });

  it.each([
    ['2t', 'Lab 2T has no model solution'],
    ['../reference', 'There is no lab "../reference"'],
  ])('names the labs that it can solve if it gets %s', async (lab, reason) => {
    const out = join(root, 'refused');
    const { code, text } = await raftLab('kit', 'solution', lab, '--out', out);
    expect(text).toContain(reason);
    expect(text).toContain('Name one of 2A, 2B, 2C, 2D, 2E, 2F, 2G, 2H, 3A, 3B, 3C, 3D.');
    expect([code, existsSync(out)]).toEqual([2, false]);
  });
});
