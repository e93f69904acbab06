/** Wrong services in Go. Each is the Go solution with the bug of a wrong service, and has its id. */
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { editsOf } from '../mutant.ts';

export const inGo = {
  client: editsOf('kv/client.go'),
  reads: editsOf('kv/reads.go'),
  server: editsOf('kv/server.go'),
  sessions: editsOf('kv/sessions.go'),
  store: editsOf('kv/store.go'),
};
const { client, reads, server, sessions, store } = inGo;

const asInLab3B = [
  client('c.operation.Type == contract.Get', 'false'),
  client('else if c.sessionID == 0', 'else if false'),
  server('!s.isProposing && (', '('),
];

/** The edits that take out the later labs, like those of `hostOf`. */
export const goHosts: Readonly<Record<string, readonly Edit[]>> = {
  '3A': asInLab3B,
  '3B': asInLab3B,
  '3C': [server('case body.kind == "read":', 'case false:')],
};

export const goServices: Readonly<Record<string, readonly Edit[]>> = {
  'older-duplicate-runs-again': [
    sessions('request.number < session.number', 'false'),
    sessions('request.number > session.number', 'request.number != session.number'),
  ],
  'accepts-a-late-reply': [client(' || reply.number != c.number', '')],
  'duplicate-gets-no-reply': [sessions('number < session.number', 'number <= session.number')],
  'empty-value-is-no-value': [
    store('\tswitch operation', '\texists = old != ""\n\tswitch operation'),
  ],
  'not-the-leader-means-not-executed': [
    client('= reply.leaderID', '= reply.leaderID\n\t\tc.number++'),
  ],
  'follows-hints-without-a-pause': [client('c.env.SetTimer(pauseMs)', 'c.attempt()')],
  'fails-on-a-no-op': [server('entry.Payload.Kind == contract.Command', 'true')],
  'snapshot-without-sessions': [
    server(
      '(index, s.Replicated)',
      // A nil map would be a second bug: the next registration panics.
      '(index, Replicated{s.Replicated.store, map[contract.ServerID]Session{}, s.Replicated.clock})',
    ),
  ],
  'session-is-known-by-its-client': [sessions('session.id != request.sessionID', '!exists')],
  'remembers-every-term': [
    server('type Server struct {', 'type Server struct {\n\tterms []int'),
    server(
      '{ s.dropWork() }',
      '{\n\ts.terms = append(s.terms, s.env.Raft.CurrentTerm)\n\ts.dropWork()\n}',
    ),
  ],
  'reads-without-a-majority': [reads(' || 2*len(s.round.confirmedBy) <= len(s.env.Servers)', '')],
  'counts-an-earlier-round': [reads(' && confirm.round == r.number', '')],
};

/** Adds a file with declarations, and a line to `Receive`. */
export function withGlobals(declarations: string, line: string): readonly Edit[] {
  return [
    { file: 'kv/globals.go', find: '', replace: `package main\n${declarations}` },
    inGo.server('\tswitch body :=', `\t${line}\n\tswitch body :=`),
  ];
}
