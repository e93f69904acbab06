import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { traceOf } from '../../conformance/counterexample.ts';
import { specStates } from '../../conformance/spec-state.ts';
import { check, edited, read } from './default-check.test-helper.ts';
import { modelJob } from './models.ts';
import { RESIGNS } from './new-actions.test-helper.ts';
import { refuseUntried, withNewActions } from './new-actions.ts';
import { readRelations } from './steps.ts';

const job = await modelJob('spec', 'MCFourServers');

async function addedFor(text: string): Promise<string[]> {
  const { modules } = await withNewActions('spec', { ...job, modules: { 'Raft.tla': text } });
  const model = modules?.['MCRaft.tla'] ?? '';
  return [...model.matchAll(/DidNew\("(\w+)"\) \/\\ Reach/g)].map(([, name = '']) => name);
}

it('steps.json has every step of every module with a next-state relation', async () => {
  const relations = readRelations('spec');
  // The proof covers the steps of Core.tla.
  const files = readdirSync('spec').filter((file) =>
    /^(?!MC|Stories|Core|Link).*\.tla$/.test(file),
  );
  const withNext = files.filter((file) => /^\w*Next(\(.*\))? +==/m.test(read(file)));
  const listed = relations.flatMap(({ modules }) => modules.map((name) => `${name}.tla`));
  expect(listed).toEqual(expect.arrayContaining(withNext));
  // Without a model for walks, every new step is refused.
  await refuseUntried('spec', []);
});

it.each([
  ['Service', '\\/ Restart(i)\n', '\\/ Restart(i) \\/ Forget(i)\n'],
  ['IdealLog', '\\/ i \\in leaders /\\ \\E n', '\\/ \\E n'],
])('refuses a new step of %s.tla', async (name, right, wrong) => {
  const modules = { [`${name}.tla`]: edited(right, wrong, read(`${name}.tla`)) };
  await expect(refuseUntried('spec', [{ ...job, modules }])).rejects.toThrow(
    new RegExp(`^${name}.tla, line \\d+, .*: no model takes this step. Add it to .* MCService.tla`),
  );
});

it.each([
  ['an added action', RESIGNS, ['Resign']],
  ['an added action, with CRLF', RESIGNS.replaceAll('\n', '\r\n'), ['Resign']],
  ['an added action, with CR', RESIGNS.replaceAll('\n', '\r'), ['Resign']],
  [
    'a listed action with other arguments',
    edited('messages : Handle(m)', 'messages, j \\in Server : Handle([m EXCEPT !.to = j])'),
    ['Handle'],
  ],
  ['a nested disjunct', edited(': Restart(i)', ': Restart(i) \\/ Wipe(i)'), ['Wipe']],
  [
    'a handler',
    edited('Handle(m) ==\n', 'Handle(m) ==\n    \\/ m.term = 0 /\\ Obey(m)\n'),
    ['Obey'],
  ],
  ['an action beside Next', edited('[][Next]_vars', '[][Next \\/ Wipe]_vars'), ['Wipe']],
])('finds %s', async (_, text, names) => {
  expect(await addedFor(text)).toEqual(names);
});

it('a new step keeps its columns, also behind a tab', async () => {
  const step = 'Wipe(/\\ TRUE\n\t\t/\\ FALSE)';
  const text = edited('Next ==\n', `Next ==\n    \\/\t   ${step}\n`);
  const { modules } = await withNewActions('spec', { ...job, modules: { 'Raft.tla': text } });
  expect(modules?.['MCRaft.tla']).toContain(`\n      \t   ${step}\n`);
});

it('a search takes an action that is spelt out in Next, and its trace names the step', async () => {
  const forgetsItsVote = edited(
    'Next ==\n',
    `Next ==
    \\/ \\E i \\in Server : /\\ role[i] = Follower  \\* a comment
                         /\\ Step(i, [State(i) EXCEPT !.votedFor = Nil], {})\n`,
  );
  const { outcome, variables } = await check({ job, walks: null }, forgetsItsVote);
  if (!('trace' in outcome)) expect.fail(outcome.kind);
  const { events } = traceOf('', specStates(outcome.trace, variables));
  expect(events.slice(-2)).toMatchObject([
    { text: expect.stringContaining('the new action Next') },
    { before: { votedFor: expect.any(String) }, state: { votedFor: null } },
  ]);
});
