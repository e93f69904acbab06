import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withoutTexts } from '../../grade/go/tokens.ts';
import { ROOT } from '../../sandbox/root.ts';
import { functionOf, GoCode } from './go-code.ts';
import { lostChanges } from './traps.ts';

const RAFT = ['labs/solutions/go', 'labs/solutions/2G'];
/** The solution of lab 2G has only the declarations that differ from the skeleton's. */
const START = 'func start(disk *contract.PersistentState, env *contract.Environment) *Joint {}';
const SERVICE = ['labs/solutions/go/kv'];

/** The files of a later folder replace those of an earlier one. */
function codeIn(folders: readonly string[], find = '', replace = ''): GoCode {
  const texts = folders.flatMap((folder) =>
    readdirSync(join(ROOT, folder))
      .filter((name) => /(?<!_test)\.go$/.test(name))
      .map((name) => {
        const text = readFileSync(join(ROOT, folder, name), 'utf8');
        return [name, text.replace(/^type Joint/m, `${START}\n$&`).replace(find, replace)] as const;
      }),
  );
  const files = Object.fromEntries(texts.map(([name, text]) => [name, withoutTexts(text)]));
  return new GoCode({ files, texts: Object.fromEntries(texts), blocks: [] });
}

it.each([
  [['skeleton/go']],
  [['skeleton/go/kv']],
  [['docs/examples/etcd']],
  [['labs/solutions/go']],
  [RAFT],
  [SERVICE],
  ...['3A', '3B', '3C'].map((lab) => [[...SERVICE, `labs/solutions/${lab}/kv`]]),
])('finds no trap in %j', (folders) => {
  expect(lostChanges(codeIn(folders))).toEqual([]);
});

it.each([
  [RAFT, '*Steady) now', 'Steady) now', /^now sets `s.latest` .* copy of the server/],
  [RAFT, '\tlatest ofTerm', '\tLeaderID string', /^Your field `LeaderID` .* hides/],
  [RAFT, 'Steady) HandleAppendEntriesResponse', 'Steady) OnReply', /OnReply .*EntriesResponse\.$/],
  [RAFT, 'Joint) HeartbeatTimeout', 'Joint) Tick', /^Nothing calls Tick .* HeartbeatTimeout\.$/],
  [SERVICE, '*Client) Call', 'Client) Call', /^Call sets `c.operation` .* `\(c \*Client\)`/],
  [SERVICE, '*Replicated) execute', 'Replicated) execute', /`r.clock` .* copy of the replicated/],
])('in %j, explains the change of %j to %j', (folders, find, replace, sentence) => {
  expect(lostChanges(codeIn(folders, find, replace))).toEqual([expect.stringMatching(sentence)]);
});

it.each([
  'func (s Steady) forget() {\n\ts.LeaderID = ""\n}',
  'func (s *Steady) campaign() {\n\ts.Server.ElectionTimeout()\n}',
  'func (s *Steady) logVote(m contract.RequestVoteResponse) {\n\tprintln(m.Term)\n}',
  'type peerView struct {\n\t*Server\n\tNextIndex int\n}',
])('accepts %j', (declaration) => {
  const code = codeIn(RAFT, 'type ofTerm struct', `${declaration}\n\ntype ofTerm struct`);
  expect(lostChanges(code)).toEqual([]);
});

it('explains a handler that has only the message of the one that it should replace', () => {
  const handler = 'func (s *Steady) onVote(m contract.RequestVoteResponse) {\n\ts.persist()\n}';
  const code = codeIn(RAFT, 'type ofTerm struct', `${handler}\n\ntype ofTerm struct`);
  expect(lostChanges(code)).toEqual([expect.stringMatching(/onVote .*RequestVoteResponse\.$/)]);
});

it.each([
  ['s.env.Snapshot(index, r)', 0],
  ['return Saved{r}', 0],
  ['s.env.Snapshot(index, other.r)', 1],
])('a changed copy before %j has %i sentences', (last, count) => {
  const method = `func (r Replicated) save() {\n\tr.store = maps.Clone(r.store)\n\t${last}\n}`;
  const code = codeIn(SERVICE, 'type Replicated struct', `${method}\n\ntype Replicated struct`);
  expect(lostChanges(code)).toHaveLength(count);
});

it.each([
  ['', '', true],
  ['\tswitch m.Name', '\t// A note.\r\n\r\n  switch  m.Name', true],
  ['\tswitch m.Name', '\ts.persist()\n\tswitch m.Name', false],
  ['s.handleTimeoutNow(m.Envelope)', 's.ElectionTimeout()', false],
  ['case "TimeoutNow"', 'case "timeoutNow"', false],
])('after the change of %j to %j, HandleCustom is given: %s', (find, replace, isGiven) => {
  const { lines } = codeIn(['skeleton/go'], find, replace);
  const given = lines.filter((one) => one.isGiven && one.file === 'steady_leader.go');
  expect(new Set(given.map(functionOf))).toEqual(
    new Set(['tell', 'bodyOf', ...(isGiven ? ['HandleCustom'] : [])]),
  );
});
