/** The reference with chapter 16, as a submission for labs 2A to 2E. */
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { withChunks } from '../checkers/extensions/chunks.ts';
import { isRaftLab, type Lab } from '../run/lab.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { shard } from '../testing/exam.test-helper.ts';
import { editsOf, PLAIN } from './mutant.ts';
import { gradeWholeLab } from './whole-labs.test-helper.ts';

const [pipelining, chunks] = [editsOf('flow/pipelining.ts'), editsOf('flow/chunks.ts')];
const raft = editsOf('raft.ts');
const AS_RAFT = [
  ...PLAIN.filter(({ find }) => !find.includes('withFlowControl')),
  raft('export const raft: Raft = {', 'const plain: Raft = {'),
  raft('pipelined: Raft = withFlowControl(raft)', 'raft = withFlowControl(plain)'),
  chunks('chunkLength = 250_000', 'chunkLength = 40'),
];

async function failuresIn(lab: Lab, edits: readonly Edit[]) {
  const code = await bundle('reference', { edits: [...AS_RAFT, ...edits] });
  const judged = { ...lab, properties: withChunks(lab.properties), basis: [] };
  return gradeWholeLab(code, judged).scenarios.flatMap(({ id, violation, failure }) => {
    const run = violation ?? failure;
    return run ? [{ id, cause: run.rule?.id ?? run.verdict }] : [];
  });
}

/** In these scenarios, the test plays a follower that knows only whole snapshots. */
const WITHOUT_CHUNKS = [
  ...['2D.23', '2D.24', '2D.44', '2D.25', '2D.26', '2D.33', '2D.41'],
  ...['2E.43', '2E.46', '2E.50'],
];

const raftLabs = labs.filter(isRaftLab);
it.each(shard(raftLabs, []))('passes lab $id with tiny chunks', async (lab) => {
  const expected = WITHOUT_CHUNKS.filter((id) => id.startsWith(lab.id));
  expect(await failuresIn(lab, [])).toEqual(expected.map((id) => ({ id, cause: 'no progress' })));
});

/** An edit, and the cause for which the search of lab 2D then fails. */
const CHANGES: [string, Edit, string | null][] = [
  ['has a tiny window', pipelining('windowEntries = 64', 'windowEntries = 4'), null],
  [
    'installs other data',
    chunks("JSON.parse(all.join(''))", "{ ...JSON.parse(all.join('')), data: null }"),
    'snapshots',
  ],
  [
    'mixes two snapshots',
    chunks(
      's.received?.term === term && s.received.lastIncludedIndex === lastIncludedIndex',
      'Boolean(s.received)',
    ),
    'snapshots',
  ],
  ['accepts a gap', chunks('offset === length', 'offset >= length'), 'crashed'],
  ['appends a chunk twice', chunks('offset === length', 'offset <= length'), 'crashed'],
  [
    'acknowledges half a snapshot',
    chunks(
      'lastIncludedIndex <= s.commitIndex',
      'lastIncludedIndex <= s.commitIndex || offset > 0',
    ),
    'honest-acks',
  ],
  ['obeys an old leader', chunks('if (term < state.currentTerm)', 'if (false)'), 'message-term'],
  [
    'retries only once',
    pipelining('isHeartbeat ? undefined : s.progress', 's.progress'),
    'no progress',
  ],
  ['has tiny requests', pipelining('requestLength = 250_000', 'requestLength = 100'), null],
];

/** The first seed misses these. `reference/tests/flow-control.test.ts` has their schedules. */
const RARE = ['accepts a gap', 'obeys an old leader'];

it.each(shard(CHANGES, CHANGES.slice(1, 2)))(
  'the search judges a layer that %s',
  async (name, edit, cause) => {
    const lab = labs.find(({ id }) => id === '2D') ?? expect.fail('2D');
    const search = lab.scenarios.find((one) => one.search) ?? expect.fail('a search');
    const seeds = RARE.includes(name) ? 5 : 1;
    const failures = await failuresIn({ ...lab, scenarios: [{ ...search, seeds }] }, [edit]);
    expect(failures.map((one) => one.cause)).toEqual(cause === null ? [] : [cause]);
  },
);
