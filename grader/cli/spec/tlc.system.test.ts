/** `spec tlc` and plain TLC, with the real TLC. `tla/tlc/ending.test.ts` has the other kinds of counterexamples. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it, vi } from 'vitest';
import { raftLab } from '../../testing/run.test-helper.ts';
import { inKit } from '../places.ts';
import { describeEnding } from './tlc/tlc-lines.ts';

const jar = process.env['TLA2TOOLS_JAR'] ?? '';
const folder = mkdtempSync(join(tmpdir(), 'raft-spec-'));

it('lists the states of a module that only has the names of Raft', async () => {
  const variables = { lastStep: '1', messages: '{}', currentTerm: '0', log: '<<>>' };
  const trace = [{ action: null, variables }];
  const lasso = { kind: 'stuttering' } as const;
  const ending = { kind: 'violated', property: 'Ends', trace, lasso } as const;
  expect(
    (
      await describeEnding('Mine', ending, join(folder, 'trace.jsonl'), {
        folder,
        words: [],
        isShortest: true,
      })
    ).lines,
  ).toEqual([
    ...['State 1:', '  lastStep = 1', '  messages = {}', '  currentTerm = 0', '  log = <<>>'],
    'Stuttering: the behaviour stays in this state forever.',
  ]);
});

describe.runIf(jar !== '')('TLC', () => {
  it('shows a loop of a module that Windows has saved, under a German Java', async () => {
    const module = `---- MODULE Loops ----
EXTENDS Naturals
VARIABLE x
Step == x' = (x + 1) % 2
Spec == x \\in 0..1200 /\\ [][Step]_x /\\ WF_x(Step)
Arrives == []<>(x = 2000)
====
`;
    const saved = (text: string) =>
      Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
    writeFileSync(join(folder, 'Loops.tla'), saved(module));
    writeFileSync(join(folder, 'Loops.cfg'), saved('SPECIFICATION Spec\nPROPERTY Arrives\n'));
    vi.stubEnv('_JAVA_OPTIONS', '-Duser.language=de -Duser.country=DE');
    const { code, text } = await raftLab('spec', 'tlc', join(folder, 'Loops.tla'));
    vi.unstubAllEnvs();
    expect(text).toContain('2402 generated, 1201 distinct');
    expect(text).toContain('Loops.tla: Arrives does not hold;');
    expect(text).toMatch(/\nState \d: Step\n {2}x = [01]\nBack to state \d by Step: /);
    expect(code).toBe(1);
  });

  it("finds a model's modules in the model's own folder", async () => {
    const parser = ['-cp', jar, 'tla2sany.SANY', 'MCFigure8.tla'];
    const { stdout } = await execa('java', [`-Djava.io.tmpdir=${folder}`, ...parser], {
      cwd: inKit('spec'),
    });
    expect(stdout).toContain('Semantic processing of module MCFigure8');
    expect(stdout).not.toMatch(/error/i);
  });
});
