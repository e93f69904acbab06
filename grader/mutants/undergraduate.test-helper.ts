/**
 * A Raft for labs 2A to 2D in an undergraduate's style: each handler copies the state, and then changes the copy. Its
 * files are in `undergraduate/`. They are text files, because they do not follow the kit's style.
 *
 * A model wrote the Raft and its mistakes. It chose 21 of the 29 before it saw any report on this Raft.
 */
import { cp, mkdtemp, readdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { Edit } from '../sandbox/compile/bundle.ts';
import { ROOT } from '../sandbox/root.ts';
import { change, editsOf } from './mutant.ts';

/** The edits of each mistake, by the first lab that shows it. */
export type MistakesByLab = Readonly<Record<string, Readonly<Record<string, readonly Edit[]>>>>;

export function undergraduateRaft(): Promise<string> {
  return raftInStyle('undergraduate');
}

/** Writes the correct Raft into a temporary folder, and returns that folder. */
export async function raftInStyle(
  style: 'undergraduate' | 'classes' | 'roles' | 'functional' | 'mit',
): Promise<string> {
  const files = join(ROOT, 'grader/mutants', style);
  const folder = await mkdtemp(join(tmpdir(), `${style}-`));
  await cp(join(ROOT, 'skeleton'), folder, { recursive: true });
  for (const name of await readdir(files))
    await cp(join(files, name), join(folder, basename(name, '.txt')));
  return folder;
}

const { commit, election, log, quorum, replication, restart, snapshot, term, timing } = change;
const state = editsOf('state.ts');
const CUT = '  s.log = s.log.slice(index - offset(s));\n';

export const UNDERGRADUATE_MISTAKES: MistakesByLab = {
  '2A': {
    'last-term-is-current': [election('lastLogTerm: lastTerm(s),', 'lastLogTerm: s.currentTerm,')],
    'returns-the-old-state': [
      replication(
        'm.term !== s.currentTerm) {\n    return { state: s, effects };',
        'm.term !== s.currentTerm) {\n    return { state, effects };',
      ),
    ],
    'vote-is-not-recorded': [election('        s.votedFor = m.from;\n', '')],
    'vote-outlives-its-term': [term('  s.votedFor = null;\n', '')],
    'counts-denied-votes': [election('if (m.voteGranted) {', 'if (m.voteGranted !== undefined) {')],
    'half-is-a-quorum': [quorum('count > servers.length / 2', 'count >= servers.length / 2')],
    'role-is-read-too-late': [state('if (wasLeader) {', 'if (s.role === "leader") {')],
    'heartbeat-is-not-rearmed': [replication('  effects.push(armHeartbeatTimer());\n', '')],
    'timeout-is-not-random': [
      timing('Math.floor(env.random() * range)', 'Math.floor(env.random()) * range'),
    ],
    'votes-are-not-copied': [state('    votesGranted: [...state.votesGranted],\n', '')],
  },
  '2B': {
    'previous-index-is-next': [
      replication('const prevIndex = next - 1;', 'const prevIndex = next;'),
    ],
    'half-commits': [commit('count > servers.length / 2', 'count >= servers.length / 2')],
    'count-is-not-reset': [
      commit('    let count = 0;\n', ''),
      commit('  for (let n =', '  let count = 0;\n  for (let n ='),
    ],
    'keeps-the-conflicting-entry': [replication('index - offset(s) - 1)', 'index - offset(s))')],
    'acknowledges-its-whole-log': [
      replication('reply.matchIndex = index;', 'reply.matchIndex = lastIndex(s);'),
    ],
    'longer-log-wins-any-term': [
      election('m.lastLogTerm === myTerm && m.lastLogIndex', 'm.lastLogIndex'),
    ],
    'applies-before-it-counts': [
      commit('    s.lastApplied++;\n', ''),
      commit('entry));\n', 'entry));\n    s.lastApplied++;\n'),
    ],
    'commits-up-to-its-own-end': [
      replication('m.leaderCommit, index)', 'm.leaderCommit, lastIndex(s))'),
    ],
    'match-index-starts-at-the-end': [
      election('s.matchIndex[peer] = 0;', 's.matchIndex[peer] = lastIndex(s);'),
    ],
    'break-for-continue': [
      replication('=== entry.term) {\n        continue;', '=== entry.term) {\n        break;'),
    ],
    'slice-takes-a-length': [log('slice(start, start + most)', 'slice(start + 1, most)')],
  },
  '2C': {
    'persists-before-it-appends': [
      replication(
        '  effects.push(persist(s));\n  effects.push(accepted',
        '  effects.push(accepted',
      ),
      replication('  s.log.push({ term', '  effects.push(persist(state));\n  s.log.push({ term'),
    ],
    'restart-forgets-the-vote': [restart('    s.votedFor = disk.votedFor;\n', '')],
    'only-a-cut-is-persisted': [
      replication('    s.log.push(entry);\n    changed = true;\n', '    s.log.push(entry);\n'),
      replication('offset(s) - 1);\n', 'offset(s) - 1);\n      changed = true;\n'),
    ],
    'new-term-is-not-persisted': [state('    effects.push(persist(s));\n', '')],
  },
  '2D': {
    'cuts-after-the-snapshot': [
      snapshot(CUT, ''),
      snapshot('    data: data,\n  };\n', `    data: data,\n  };\n${CUT}`),
    ],
    'last-term-ignores-the-snapshot': [
      log('  if (s.snapshot !== null) {\n    return s.snapshot.lastIncludedTerm;\n  }\n', ''),
    ],
    'install-keeps-last-applied': [snapshot('      s.lastApplied = snapIndex;\n', '')],
    'installs-an-old-snapshot': [snapshot('snapIndex > s.commitIndex', 'snapIndex > offset(s)')],
  },
};
