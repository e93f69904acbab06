import { expect, it } from 'vitest';
import { traceOf } from '../../conformance/counterexample.ts';
import { specStates } from '../../conformance/spec-state.ts';
import { check, edited } from './default-check.test-helper.ts';
import { modelJob } from './models.ts';
import { RESIGNS } from './new-actions.test-helper.ts';
import { withNewActions } from './new-actions.ts';

const job = await modelJob('spec', 'MCFourServers');

async function addedFor(text: string): Promise<string[]> {
  const { modules } = await withNewActions('spec', { ...job, modules: { 'Raft.tla': text } });
  const model = modules?.['MCRaft.tla'] ?? '';
  return [...model.matchAll(/^ {4}\) \/\\ DidNew\("(\w+)"\)/gm)].map(([, name = '']) => name);
}

it('the models list every action of Next', async () => {
  expect(await withNewActions('spec', job)).toBe(job);
});

it.each([
  ['an added action', RESIGNS, ['Resign']],
  ['an added action, with CRLF', RESIGNS.replaceAll('\n', '\r\n'), ['Resign']],
  [
    'a listed action with other arguments',
    edited('messages : Handle(m)', 'messages, j \\in Server : Handle([m EXCEPT !.to = j])'),
    ['Handle'],
  ],
])('finds %s', async (_, text, names) => {
  expect(await addedFor(text)).toEqual(names);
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
