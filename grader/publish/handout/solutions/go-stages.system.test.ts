import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { labs } from '../../../../labs/index.ts';
import { play } from '../../../run/play.ts';
import { raftLab } from '../../../testing/run.test-helper.ts';
import { loadRaft } from '../../../worker/load-raft.ts';
import { compile } from '../../../worker/local/compile.ts';
import { filesOf } from '../files.ts';
import { kitText, skeletonIn } from '../kit-files.ts';
import { parseChapter } from './chapter.ts';
import { goServiceStages, goStages, lateGoStages, raftIds, root } from './solution.test-helper.ts';

/** Names that belong to the solution of a lab, and so to no earlier one. */
const NAMES_OF: Readonly<Record<string, RegExp>> = {
  '2B': /\.(apply|accepted|commitTo|isUpToDate|NextIndex|MatchIndex|Entries|LeaderCommit)\b/,
  '2C': /\bpersist|\*disk\b|\bConflict(Index|Term)\b/i,
  '2D': /snapshot|\.restore\b|\bbaseIndex\b/i,
  '2E': /contract\.(Config|Noop)\b|newestConfig|\.belongs|no-op/,
};

const skeleton = new Map(
  [...(await skeletonIn('go'))].map(([path, text]) => [path.replace('skeleton/', ''), `${text}`]),
);
const ofRaft = [...skeleton].filter(([name]) => !/^(kv\/|steady_leader|with_joint)/.test(name));
const CHAPTER = /^(?!raft\.)[a-z]+\.go$/;
const declarationsOf = (files: ReadonlyMap<string, string>) =>
  [...files].flatMap(([name, text]) => (CHAPTER.test(name) ? parseChapter(text).declarations : []));

describe.each(goStages)('the model solution of $lab in Go', ({ files, folder, solved }) => {
  const later = raftIds.filter((id) => !solved.includes(id));
  const given = declarationsOf(skeleton);
  const now = declarationsOf(files);

  it("has the files of a student's skeleton, and changes only chapters", () => {
    expect([...files.keys()]).toEqual([...ofRaft.map(([name]) => name), 'README.md']);
    const changed = ofRaft.filter(([name, text]) => files.get(name) !== text);
    expect(changed.filter(([name]) => !CHAPTER.test(name))).toEqual([]);
  });

  it('has no mark, and no stub or task of a solved lab', () => {
    const id = `(${solved.join('|')})`;
    const task = new RegExp(`// lab \\w+$|"${id}"\\)|Write this in lab ${id}|Lab ${id}:`, 'm');
    expect([...files].filter(([name, text]) => CHAPTER.test(name) && task.test(text))).toEqual([]);
  });

  it('keeps the stubs of later labs, every pointer to them, and the quotes of the paper', () => {
    for (const old of given) {
      const found = now.find(({ name }) => name === old.name);
      if (later.some((id) => old.code.includes(`"${id}")`))) expect(found).toEqual(old);
      const pointers = later.filter((id) => new RegExp(`\\b${id}\\b`).test(old.comment));
      const quotes = old.comment.match(/^(Paper|Spec): .*/gm) ?? [];
      for (const text of [...pointers, ...quotes]) expect(found?.comment, old.name).toContain(text);
    }
  });

  it("has nothing of a later lab's solution", () => {
    const written = now
      .filter(({ code }) => !given.some((old) => old.code === code))
      .map(({ code }) => code.replace(/^func restart.*/, ''));
    const has = (id: string): boolean => written.some((code) => NAMES_OF[id]?.test(code));
    expect(raftIds.filter(has)).toEqual(solved.slice(1));
  });

  it('passes gofmt and go vet', async () => {
    const run = execa({ cwd: folder });
    expect((await run`gofmt -l .`).stdout).toBe('');
    await run`go vet .`;
  });
});

describe.each([...lateGoStages, ...goServiceStages])('the solution of $lab in Go', (stage) => {
  const { lab, files, folder, solved } = stage;

  it('has no stub or task of a solved lab, and passes gofmt and go vet', async () => {
    const id = `(${solved.join('|')})`;
    const task = new RegExp(`"${id}"\\)|Write this in lab ${id}|^// Lab ${id}:`, 'm');
    const own = [...files].filter(([name]) => !name.startsWith('contract/'));
    expect(own.filter(([, text]) => task.test(text))).toEqual([]);
    const run = execa({ cwd: folder });
    expect((await run`gofmt -l .`).stdout).toBe('');
    await run`go vet ./...`;
  });

  it('switches on the layers of its labs, and solves no other track', () => {
    const layers = ['steady_leader.go', 'with_joint.go'];
    const begun = layers.filter((name) => files.has(name));
    expect(begun).toEqual(layers.slice(0, ['2F', '2G'].indexOf(lab) + 1));
    expect([...files].filter(([, text]) => text.startsWith('//go:build ignore'))).toEqual([]);
    const changed = [...files].filter(
      ([name, text]) => name.endsWith('.go') && skeleton.get(name) !== text,
    );
    expect(changed.filter(([name]) => name.startsWith('kv/') !== lab.startsWith('3'))).toEqual([]);
    expect(changed.some(([, text]) => /voters|hasQuorum/i.test(text))).toBe(lab === '2G');
  });
});

it('the solution of 3D has exactly the declarations of the complete service', async () => {
  const codeOf = (text: string) =>
    parseChapter(text)
      .declarations.map(({ code }) => code)
      .sort();
  const files = [...(goServiceStages.at(-1)?.files ?? [])].filter(
    ([name]) => name.startsWith('kv/') && !name.endsWith('_test.go'),
  );
  expect(files).toHaveLength(7);
  for (const [name, text] of files)
    expect(codeOf(text)).toEqual(codeOf(await kitText(`labs/solutions/go/${name}`)));
});

it('the solution of 2B passes the first scenarios of its labs', async () => {
  const subject = loadRaft(await compile(join(root, 'go/2B')));
  const verdicts = labs
    .slice(0, 2)
    .flatMap(({ properties, scenarios }) =>
      scenarios
        .slice(0, 2)
        .map((scenario) => play({ subject, properties, scenario, seed: 1 }).verdict),
    );
  expect(verdicts).toEqual(['passed', 'passed', 'passed', 'passed']);
});

describe('kit solution', () => {
  async function solution(lab: string, languages: string, ...options: readonly string[]) {
    const folder = mkdtempSync(join(tmpdir(), 'go-solution-'));
    const [course, out] = [join(folder, 'course.yaml'), join(folder, 'out')];
    writeFileSync(course, `version: 1\nlanguage: ${languages}\n`);
    const printed = await raftLab(
      'kit',
      'solution',
      lab,
      '--out',
      out,
      '--course',
      course,
      ...options,
    );
    const names = printed.code === 0 ? await filesOf(out) : [];
    return { ...printed, rafts: names.filter((name) => /^raft\.\w+$/.test(name)) };
  }

  it("writes the course's language, unless --language names another", async () => {
    expect((await solution('2b', 'go')).rafts).toEqual(['raft.go']);
    expect((await solution('3a', 'go')).rafts).toEqual(['raft.go']);
    expect((await solution('2b', 'go', '--language', 'typescript')).rafts).toEqual(['raft.ts']);
  });

  it.each(['2A', '3A'])('asks for the language of lab %s if each student chooses', async (lab) => {
    const { code, text } = await solution(lab, '[typescript, go]');
    expect([code, text]).toEqual([2, expect.stringContaining('--language go')]);
  });
});
