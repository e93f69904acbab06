/** The examples of the page "Try an idea", and the loop that checks them with plain TLC. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { raftLab } from '../../testing/run.test-helper.ts';
import { raftWith } from './idea-catalogue.test-helper.ts';

const page = readFileSync('spec/ideas.md', 'utf8');
const tlcPage = readFileSync('docs/look-up/tlc.md', 'utf8');
const [module = '', config = '', safe = '', unsafe = '', copies = '', story = ''] = [
  ...page.matchAll(/```text\n(.*?)```/gs),
].map(([, text]) => text);
const COMMITTABLE = /^Committable\(i, s\) ==\n(?: .*\n)*/m;
export const jar = process.env['TLA2TOOLS_JAR'] ?? '';

export type IdeaEdit = readonly [file: string, old: string | RegExp, text: string];

export const idea = (name: Parameters<typeof raftWith>[0]): IdeaEdit => [
  'Raft.tla',
  /^.*$/s,
  raftWith(name),
];

/** Returns a folder with `mine`, a copy of `spec/` with the page's model and these edits. */
export function copyWith(...edits: readonly IdeaEdit[]) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-idea-'));
  const mine = join(folder, 'mine');
  cpSync('spec', mine, { recursive: true });
  writeFileSync(join(mine, 'Idea.tla'), module);
  writeFileSync(join(mine, 'Idea.cfg'), config);
  for (const [file, old, text] of edits) {
    const before = readFileSync(join(mine, file), 'utf8');
    const after = before.replace(old, () => text);
    expect(after).not.toBe(before);
    writeFileSync(join(mine, file), after);
  }
  return {
    mine,
    /** The default check, with only these models. */
    async verdict(...models: string[]) {
      const others = readdirSync(mine).filter(
        (file) => file.endsWith('.cfg') && !models.includes(file.slice(0, -4)),
      );
      for (const file of others) rmSync(join(mine, file));
      const args = ['grader/cli/raft-lab.mjs', 'spec', '--folder', mine];
      return (await execa(process.execPath, args, { reject: false })).stdout;
    },
    async tlcLoop() {
      const loop = /^for model.*?^rm .*?$/ms.exec(tlcPage)?.[0].replace('tla2tools.jar', jar) ?? '';
      return (await execa('sh', ['-c', loop], { cwd: folder })).stdout;
    },
    async playStory(order = '$&') {
      writeFileSync(join(mine, 'Story.tla'), story.replace(/<<.*>>/s, order));
      await execa('sh', ['-c', /^sed .*Story.cfg$/m.exec(page)?.[0] ?? ''], { cwd: folder });
      return await raftLab('spec', 'Story', '--folder', mine);
    },
    spec: (...args: string[]) => raftLab('spec', ...args, '--folder', mine),
    async tlc() {
      const words = /^java (.*)/m.exec(page)?.[1]?.replace('tla2tools.jar', jar).split(' ') ?? [];
      const args = [`-Djava.io.tmpdir=${folder}`, ...words];
      return (await execa('java', args, { cwd: folder, reject: false })).stdout;
    },
  };
}

/** The example with a new variable, field and message type. */
export const ADDITIONS = [...page.matchAll(/^-(.*)((?:\n\+.*)+)/gm)].map(
  ([, old = '', text = '']): IdeaEdit => ['Raft.tla', old, text.replaceAll('\n+', '\n').slice(1)],
);

export const SAFE: IdeaEdit = ['Raft.tla', COMMITTABLE, safe];
export const UNSAFE_RULE: IdeaEdit = ['Raft.tla', COMMITTABLE, unsafe];
export const UNSAFE: readonly IdeaEdit[] = [UNSAFE_RULE, ['Idea.cfg', /$/, copies]];
export const HELPER: IdeaEdit = [
  'Idea.cfg',
  /$/,
  'PROPERTY LeaderCommitsItsTerm\nINVARIANT CommittedIsOnQuorum\n',
];
