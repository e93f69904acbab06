/** A report on Go never blames the correct test for a newer term, whichever helpers hide the assignments behind it. */
import { expect, it } from 'vitest';
import { GO_SOLUTION } from '../../testing/go.test-helper.ts';
import { editsOf } from '../mutant.ts';
import { graded } from './graded.test-helper.ts';

const term = editsOf('term.go');
const HELPERS = `func (s *Server) becomeFollower() {
	s.Role = contract.Follower
}

func (s *Server) adopt(term int) {
	s.CurrentTerm = term
}
`;

it.each([
  ['the role', 's.CurrentTerm = m.Term\n\t\ts.becomeFollower()'],
  ['the term', 's.adopt(m.Term)\n\t\ts.Role = contract.Follower'],
  ['both', 's.adopt(m.Term)\n\t\ts.becomeFollower()'],
])('names the handler with the omission if a helper sets %s', async (_, code) => {
  const edits = [
    editsOf('replication.go')(
      's.Role, s.LeaderID = contract.Follower, m.From',
      's.LeaderID = m.From',
    ),
    term(
      's.CurrentTerm, s.VotedFor, s.Role, s.LeaderID = m.Term, "", contract.Follower, ""',
      `s.VotedFor, s.LeaderID = "", ""\n\t\t${code}`,
    ),
    term('// Afterwards, the message', `${HELPERS}\n// Afterwards, the message`),
  ];
  const { report } = await graded(GO_SOLUTION, edits, '--scenario=2A.25');
  const [look] = /Look at .*?\. /.exec(report) ?? expect.fail(report);
  expect(look).toContain('replication.go');
  expect(look).not.toContain('term.go');
});
