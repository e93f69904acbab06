/**
 * A Raft for labs 2A to 2D as a student might write it, and 18 typical mistakes. Its files are in `student/`. They are
 * text files, because they do not follow the kit's style.
 */
import { cp, mkdtemp, readdir, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const STUDENT = fileURLToPath(new URL('student', import.meta.url));
const SKELETON = fileURLToPath(new URL('../../skeleton', import.meta.url));
/** The parts of the skeleton that the student has not changed. */
const UNCHANGED = [
  'contract',
  'assert.ts',
  'configuration.ts',
  'effects.ts',
  'membership.ts',
  'raft.ts',
];

export interface StudentMistake {
  /** The first lab that shows the mistake. */
  readonly lab: string;
  readonly file: string;
  /** The top-level function or constant that has the mistake. */
  readonly within: string;
  /** The first occurrence is replaced. */
  readonly find: string;
  readonly replace: string;
  /** A text for the end of the file. */
  readonly append?: string;
}

export const MISTAKES = {
  push: {
    lab: '2B',
    file: 'replication.ts',
    within: 'clientRequest',
    find: "let s: ServerState = { ...state, log: [...state.log, { term: state.currentTerm, payload: { kind: 'command', command } }] };",
    replace:
      "let s: ServerState = { ...state }; s.log.push({ term: state.currentTerm, payload: { kind: 'command', command } });",
  },
  settimeout: {
    lab: '2A',
    file: 'election.ts',
    within: 'electionTimeout',
    find: '  if (isQuorum(s.votesGranted, env.servers)) return becomeLeader(s, env, fx);\n  for',
    replace: '  setTimeout(() => electionTimeout(s, env), 200);\n  for',
  },
  syntax: {
    lab: '2A',
    file: 'election.ts',
    within: 'handleRequestVoteRequest',
    find: 'if (grant) {',
    replace: 'if (grant {',
  },
  typo: {
    lab: '2A',
    file: 'election.ts',
    within: 'handleRequestVoteResponse',
    find: '!m.voteGranted',
    replace: '!m.votedGranted',
  },
  'typo-state': {
    lab: '2A',
    file: 'election.ts',
    within: 'handleRequestVoteRequest',
    find: 's = { ...s, votedFor: m.from };',
    replace: 's = { ...s, voteFor: m.from };',
  },
  enum: {
    lab: '2A',
    file: 'election.ts',
    within: 'electionTimeout',
    find: "export function electionTimeout(state: ServerState, env: Environment): Step {\n  const s: ServerState = { ...state, role: 'candidate'",
    replace:
      'enum Role { Follower, Candidate, Leader }\nexport function electionTimeout(state: ServerState, env: Environment): Step {\n  const s: ServerState = { ...state, role: Role.Candidate',
  },
  default: {
    lab: '2A',
    file: 'raft.ts',
    within: 'raft',
    find: 'export const raft: Raft = {',
    replace: 'export default {',
  },
  async: {
    lab: '2A',
    file: 'election.ts',
    within: 'electionTimeout',
    find: 'export function electionTimeout',
    replace: 'export async function electionTimeout',
  },
  forin: {
    lab: '2A',
    file: 'election.ts',
    within: 'electionTimeout',
    find: 'for (const to of peers',
    replace: 'for (const to in peers',
  },
  noimport: {
    lab: '2A',
    file: 'election.ts',
    within: 'electionTimeout',
    find: "import { isQuorum } from './quorum.ts';\n",
    replace: '',
  },
  global: {
    lab: '2A',
    file: 'election.ts',
    within: 'handleRequestVoteResponse',
    find: '  if (!s.votesGranted.includes(m.from)) s = { ...s, votesGranted: [...s.votesGranted, m.from] };',
    replace: '  seen.add(m.from); s = { ...s, votesGranted: [env.id, ...seen] };',
    append: 'const seen = new Set<string>();\n',
  },
  offby1: {
    lab: '2B',
    file: 'log.ts',
    within: 'entryAt',
    find: 'l.log[i - base(l) - 1]',
    replace: 'l.log[i - base(l)]',
  },
  slice: {
    lab: '2B',
    file: 'log.ts',
    within: 'entriesFrom',
    find: 'l.log.slice(i - base(l) - 1)',
    replace: 'l.log.slice(i - base(l))',
  },
  fig8: {
    lab: '2B',
    file: 'commit.ts',
    within: 'leaderCommit',
    find: '    if (termAt(s, n) !== s.currentTerm) break;\n',
    replace: '',
  },
  notimer: {
    lab: '2A',
    file: 'term.ts',
    within: 'checkTerm',
    find: "fx.push(cancelTimer('heartbeat'), armElectionTimer(env))",
    replace: "fx.push(cancelTimer('heartbeat'))",
  },
  nopersist: {
    lab: '2C',
    file: 'election.ts',
    within: 'handleRequestVoteRequest',
    find: 'fx.push(persist(s), armElectionTimer(env));',
    replace: 'fx.push(armElectionTimer(env));',
  },
  snapbase: {
    lab: '2D',
    file: 'replication.ts',
    within: 'handleAppendEntriesRequest',
    find: 's.log.slice(0, i - base(s) - 1)',
    replace: 's.log.slice(0, i - 1)',
  },
  log: {
    lab: '2A',
    file: 'election.ts',
    within: 'handleRequestVoteRequest',
    find: '  if (grant) {',
    replace: "  console.log('vote?', m, s); if (grant && false) {",
  },
} as const satisfies Record<string, StudentMistake>;

export type MistakeName = keyof typeof MISTAKES;

export const MISTAKE_NAMES = Object.keys(MISTAKES) as readonly MistakeName[];

/**
 * Writes the student's Raft, with one mistake or none, and returns its folder.
 *
 * @param into - The folder. By default it is a new temporary one, which is removed after the last test.
 */
export async function studentRaft(
  mistake?: MistakeName | StudentMistake,
  into?: string,
): Promise<string> {
  const folder = into ?? (await mkdtemp(join(tmpdir(), 'student-')));
  for (const name of UNCHANGED)
    await cp(join(SKELETON, name), join(folder, name), { recursive: true });
  for (const name of await readdir(STUDENT))
    await cp(join(STUDENT, name), join(folder, basename(name, '.txt')));
  if (mistake === undefined) return folder;
  const {
    file,
    find,
    replace,
    append = '',
  }: StudentMistake = typeof mistake === 'string' ? MISTAKES[mistake] : mistake;
  const text = (await readFile(join(folder, file), 'utf8')).replaceAll('\r\n', '\n');
  if (!text.includes(find)) throw new Error(`${file} does not contain ${JSON.stringify(find)}`);
  await writeFile(join(folder, file), text.replace(find, () => replace) + append);
  return folder;
}
