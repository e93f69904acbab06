import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withoutTexts } from '../../go/tokens.ts';
import { ROOT } from '../../root.ts';
import { functionOf, GoCode } from './go-code.ts';
import { lostChanges } from './traps.ts';

const RAFT = ['labs/solutions/go', 'labs/solutions/2G'];
/** The solution of lab 2G has only the declarations that differ from the skeleton's. */
const START = 'func start(disk *contract.PersistentState, env *contract.Environment) *Joint {}';
const SERVICE = ['labs/solutions/go/kv'];

/** The files of a later folder replace those of an earlier one. */
function codeIn(folders: readonly string[], find = '', replace = ''): GoCode {
  const files = folders.flatMap((folder) =>
    readdirSync(join(ROOT, folder))
      .filter((name) => /(?<!_test)\.go$/.test(name))
      .map((name) => {
        const text = readFileSync(join(ROOT, folder, name), 'utf8');
        return [
          name,
          withoutTexts(text.replace(/^type Joint/m, `${START}\n$&`).replace(find, replace)),
        ];
      }),
  );
  return new GoCode({ files: Object.fromEntries(files), texts: {}, blocks: [] });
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
  'type peerView struct {\n\t*Server\n\tNextIndex int\n}',
])('accepts %j', (declaration) => {
  const code = codeIn(RAFT, 'type ofTerm struct', `${declaration}\n\ntype ofTerm struct`);
  expect(lostChanges(code)).toEqual([]);
});

it('takes a function of lab 2F for given until the student adds to it', () => {
  const givenIn = ({ lines }: GoCode) =>
    new Set(lines.filter((one) => one.isGiven && one.file === 'steady_leader.go').map(functionOf));
  expect(givenIn(codeIn(['skeleton/go']))).toEqual(new Set(['tell', 'bodyOf', 'HandleCustom']));
  const edited = codeIn(['skeleton/go'], '\tswitch m.Name', '\ts.persist()\n\tswitch m.Name');
  expect(givenIn(edited)).toEqual(new Set(['tell', 'bodyOf']));
});
