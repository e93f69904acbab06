/** The reports that a student in Go gets from each command. `publish/handout/go-words.test.ts` reads all their sentences. */
import { cpSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { shard } from '../../testing/exam.test-helper.ts';
import { GO_SOLUTION, goCopy } from '../../testing/go.test-helper.ts';
import { typeScriptIn } from '../../testing/go-words.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { inGo } from './services.test-helper.ts';
import { goTwins } from './twins.test-helper.ts';

const inStep = inGo.server('\tswitch body :=', '\ts.Replicated.clock++\n\tswitch body :=');

it.each(
  shard([
    {
      id: '2A.11',
      edits: goTwins['votes-for-everybody'],
      words: /Look at\s+\S*election\.go.*\d │ .*VotedFor/s,
      background: /in HandleRequestVoteRequest on s1/,
    },
    {
      id: '3C.1',
      edits: [inStep],
      words: /Service\.Receive.*Replicated\.clock/s,
      background: /env\.Limits\.LogEntries/,
    },
  ]),
)('the reports on $id have only Go', async ({ id, edits, words, background }) => {
  const [folder, root] = [goCopy(edits), mkdtempSync(join(tmpdir(), 'class-'))];
  const [trace, json] = [join(root, 'trace.jsonl'), join(root, 'results.json')];
  const choice = ['--scenario', id, '--seed=1', '--seeds=1', '--jobs=1'];
  cpSync(folder, join(root, 'class/ada'), { recursive: true });
  await raftLab('class', 'grade', join(root, 'class'), ...choice, '--out', join(root, 'results'));
  const reports = [
    readFileSync(join(root, 'results/submissions/ada/student.txt'), 'utf8'),
    (await raftLab('lab', id.slice(0, 2), '--test', id, '--folder', folder)).text,
    (await raftLab('grade', folder, ...choice, '--trace', trace, '--json', json, '--to=gradescope'))
      .text,
  ];
  for (const report of reports) expect(report).toMatch(words);
  // The feedback of a class has the short report.
  for (const report of reports.slice(1)) expect(report).toMatch(background);
  const { text: replayed } = await raftLab('replay', trace, GO_SOLUTION);
  expect(replayed).toContain('differs');
  const { tests } = JSON.parse(readFileSync(json, 'utf8'));
  const texts = [...reports, replayed, ...tests.map(({ output }: { output: string }) => output)];
  expect(texts.flatMap((text) => typeScriptIn(text, id.startsWith('3')))).toEqual([]);
});
