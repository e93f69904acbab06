/** Correct Rafts that use the choices of lab 2G. */
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { change, editsOf, importing, variantsOf } from '../mutant.ts';

const joint = editsOf('extensions/joint.ts');
const learners = editsOf('extensions/learners.ts');
const preVote = editsOf('extensions/pre-vote.ts');

const remembers = joint(
  '? reconfigure(s, m.body, env)',
  "? reconfigure(s.role === 'leader' && m.body.voters.length > 0 ? { ...s, wanted: { ...m.body, term: s.currentTerm } } : s, m.body, env)",
);

function afterEachResponse(step: string): readonly Edit[] {
  return [
    joint('import { andThen,', 'import { afterResponses, andThen,'),
    joint('...inner,', `...inner, ...afterResponses(inner, (s, _from, env) => ${step}),`),
  ];
}

export const jointVariants = variantsOf({
  'leaves-joint-at-once': {
    story: `A leader leaves the joint configuration in the step that commits it.`,
    isExtended: true,
    edits: afterEachResponse('leaveJoint(s, env) ?? only(s)'),
  },
  'remembers-the-request': {
    story: `A leader remembers the latest request of its term, and makes each move in the step that commits the last
      one.`,
    isExtended: true,
    edits: [
      remembers,
      learners('inner.changeServers(s,', 'inner.changeServers({ ...s, wanted: null },'),
      ...afterEachResponse(
        'leaveJoint(s, env) ?? (s.wanted?.term === s.currentTerm ? reconfigure(s, s.wanted, env) : only(s))',
      ),
    ],
  },
  'drops-servers-as-it-leaves': {
    story: `The entry that leaves the joint configuration also drops the servers that are not wanted, as in the paper.`,
    isExtended: true,
    edits: [
      remembers,
      joint(
        'configuration(s, env), voters: [next]',
        'configuration(s, env).filter((id) => s.wanted?.term !== s.currentTerm || [...next, ...s.wanted.voters, ...s.wanted.learners].includes(id)), voters: [next]',
      ),
    ],
  },
  'always-writes-voters': {
    story: `Every move writes its voters, in reverse order, even if all servers vote.`,
    isExtended: true,
    edits: [
      joint(
        '(isPlain ? { servers: c.servers } : c)',
        '{ ...c, voters: c.voters.map((list) => list.toReversed()) }',
      ),
      learners(
        'storedAt(s, lastIndex(s), env).voters === undefined',
        'voters(s, env).length === 1 && voters(s, env)[0].length === storedAt(s, lastIndex(s), env).servers.length',
      ),
    ],
  },
  'one-voter-without-a-joint': {
    story: `A change of one voter takes one entry, as in lab 2E.`,
    isExtended: true,
    edits: joint(
      'voters: [old, next]',
      'voters: without(old, next).length + without(next, old).length === 1 ? [next] : [old, next]',
    ),
  },
  'asks-only-voters': {
    story: `A server asks no learner for a vote or a pre-vote.`,
    isExtended: true,
    edits: [
      importing('election', 'voters', 'configuration'),
      change.election(
        'peers(candidate, env).map(',
        'peers(candidate, env).filter((id) => voters(state, env).flat().includes(id)).map(',
      ),
      preVote('hasQuorum, peers }', 'hasQuorum, peers, voters }'),
      preVote(
        'peers(s, env).map(',
        'peers(s, env).filter((id) => voters(s, env).flat().includes(id)).map(',
      ),
    ],
  },
  'demoted-leader-hands-over': {
    story: `A leader that has become a learner sends TimeoutNow to a voter with its whole log, as it steps down.`,
    isExtended: true,
    edits: [
      learners('only, type State }', 'only, type State, tell }'),
      learners(
        'stepDown(only(s))',
        "stepDown(only(s, ...voters(s, env)[0].filter((id) => s.matchIndex[id] === lastIndex(s)).slice(0, 1).map((to) => tell(s, { to, name: 'TimeoutNow', body: null }, env))))",
      ),
    ],
  },
});
