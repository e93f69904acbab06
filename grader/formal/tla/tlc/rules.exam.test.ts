import { expect, it } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { checkModel } from '../check/check.ts';
import type { SafeSurvivor } from '../mistakes/survivors.ts';
import { reportLines } from '../report.ts';
import { check, edited, raft, read } from './default-check.test-helper.ts';
import { defaultJobs } from './default-check.ts';
import { loadJob } from './embedded.ts';
import { type LargeMistake, OF_JOINT, OF_RAFT } from './large-mistakes.test-helper.ts';
import { modelJob, withoutChecks } from './models.ts';

/** Checks a mistake with a part of the default check: one rule, on the inputs with one event. */
async function reportOn(mistake: LargeMistake): Promise<string> {
  const { event, rule, right, wrong } = mistake;
  const [model, file] = OF_JOINT.includes(mistake)
    ? ['MCJointRules', 'RaftJoint.tla']
    : ['MCRules', 'Raft.tla'];
  const job = await modelJob('spec', model);
  expect(await defaultJobs('spec')).toContainEqual({ job, walks: null });
  expect(job.config).toContain(`    ${rule}\n`);
  const modules = {
    [file]: read(file).replace(right, wrong),
    'MCRules.tla': edited(
      'IsChosen == TRUE',
      `IsChosen == event = "${event}"`,
      read('MCRules.tla'),
    ),
  };
  const config = `${withoutChecks(job.config)}INVARIANT ${rule}\n`;
  const loaded = await loadJob('spec', { ...job, config, modules });
  return reportLines(checkModel(loaded, { walks: null })).join('\n');
}

it.each(shard([...OF_RAFT, ...OF_JOINT]))('$rule finds $wrong', async (mistake) => {
  const report = await reportOn(mistake);
  expect(report).toContain(`The invariant ${mistake.rule} does not hold`);
  expect(report).toContain(`event = "${mistake.event}"`);
  expect(report.length).toBeLessThan(3000);
});

const STRICTER = [
  ['m.lastLogIndex >= LastIndex(s)', 'm.lastLogIndex = LastIndex(s)'],
  ['> Cardinality(servers)', '> Cardinality(servers) + 1'],
  ['s.votedFor \\in {Nil, m.from}', 's.votedFor = Nil'],
  ['LogOk(s, m) ==', 'LogOk(s, m) == Len(m.entries) < 9 /\\'],
  ['Min({m.leaderCommit,', 'Min({s.commitIndex + 3, m.leaderCommit,'],
  ['Max(Committable(i, s))', 'Min(Committable(i, s))'],
  ['AcknowledgedIndex(s, m) == LastNewEntry(s, m)', 'AcknowledgedIndex(s, m) == m.prevLogIndex'],
] as const;

/** Matches a line of `survivors.json`, whose spaces are collapsed. */
function spaced(line: string): RegExp {
  return new RegExp(line.replace(/[^\w ]/g, '\\$&').replaceAll(' ', ' +'));
}

const survivors: readonly SafeSurvivor[] = JSON.parse(read('survivors.json'));

it.each(
  shard(
    [
      ['stricter rules', STRICTER.reduce((text, [right, safe]) => edited(right, safe, text), raft)],
      [
        'the safe survivors',
        survivors.reduce(
          (text, { right, wrong }) => text.replace(spaced(right), () => wrong),
          raft,
        ),
      ],
    ],
    [],
  ),
)('%s pass', async (_, text) => {
  expect(text).not.toBe(raft);
  const { outcome } = await check({ job: await modelJob('spec', 'MCRules'), walks: null }, text);
  expect(outcome.kind).toBe('holds');
});
