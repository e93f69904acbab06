/** A report never blames the correct test for a newer term, whichever helpers hide the assignments behind it. */
import { expect, it } from 'vitest';
import type { Edit } from '../sandbox/compile/bundle.ts';
import { graded } from './go/graded.test-helper.ts';
import { change, editsOf } from './mutant.ts';
import { undergraduateRaft } from './undergraduate.test-helper.ts';

const folder = await undergraduateRaft();
const state = editsOf('state.ts');
const ROLE = 's.role = "follower";';
const HELPER = state(
  '// call this first',
  `export function becomeFollower(s: State) {\n  ${ROLE}\n}\n// call this first`,
);

/** The candidate handles a heartbeat of its term with this code, in place of becoming a follower. */
const onHeartbeat = (code: string): Edit =>
  change.replication(`${ROLE}\n  s.leaderId = m.from;`, `${code}\n  s.leaderId = m.from;`);

/** The rule for a newer term has this code, and `updateTerm` no longer sets the role. */
const onNewerTerm = (code: string): readonly Edit[] => [
  change.term(`  ${ROLE}\n`, ''),
  state('    updateTerm(s, term);', code),
  HELPER,
];

async function lookAt(edits: readonly Edit[]): Promise<string> {
  const { report } = await graded(folder, edits, '--scenario=2A.25');
  return /Look at .*?\. /.exec(report)?.[0] ?? expect.fail(report);
}

it.each([
  ['the role', 's.currentTerm = term; s.votedFor = null; becomeFollower(s);'],
  ['the term', `updateTerm(s, term); ${ROLE}`],
  ['both', 'updateTerm(s, term); becomeFollower(s);'],
])('names the handler with the omission if a helper sets %s', async (_, code) => {
  const look = await lookAt([onHeartbeat(''), ...onNewerTerm(code)]);
  expect(look).toMatch(/^Look at replication.ts:112, where #\d+ set leaderId\. $/);
});

it('still names a wrong condition before the same helper', async () => {
  const look = await lookAt([
    onHeartbeat('if (s.role === "leader") becomeFollower(s);'),
    change.replication(
      'export function handleAppendEntriesRequest',
      'import { becomeFollower } from "./state.ts";\nexport function handleAppendEntriesRequest',
    ),
    ...onNewerTerm('updateTerm(s, term); becomeFollower(s);'),
  ]);
  expect(look).toMatch(/^Look at replication.ts:112, where #\d+ decided to keep role\. $/);
});
