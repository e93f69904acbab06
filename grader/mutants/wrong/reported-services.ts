/** Wrong services of labs 3B to 3D that follow public bug reports. */
import { mutantsOf } from '../mutant.ts';
import { inService, LINES, serverImports } from '../service-edits.ts';

export const reported3B = mutantsOf('3B', {
  'election-ends-the-session': {
    story: `A client takes its session for lost once every server has said that it knows no leader. The election takes a
      little longer than one round of questions, and the client gives up a call although nobody was evicted.`,
    source: 'atomix/atomix#35; atomix/copycat#70',
    edits: [
      inService.client('number: s.number + 1 }', 'number: s.number + 1, leaderless: [] }'),
      inService.client(
        LINES.pauses,
        `{
          const leaderless = reply.leaderId === null ? [...new Set([...s.leaderless, packet.from])] : s.leaderless;
          if (s.number > 1 && leaderless.length > 1 && leaderless.length === env.servers.length) {
            return { state: { ...s, operation: null, sessionId: null }, effects: [giveUp()] };
          }
          return { state: { ...s, leaderless, leaderId: reply.leaderId }, effects: [armTimer(PAUSE_MS)] };
        }`,
      ),
    ],
  },
});

export const reported3C = mutantsOf('3C', {
  'client-keeps-an-expired-session': {
    story: `A client gives up its write after "expired", but keeps the id of the session. It never registers again, and
      gives up every later write.`,
    source: 'atomix/copycat#277',
    edits: inService.client('operation: null, sessionId: null }', 'operation: null }'),
  },
  'restore-keeps-known-sessions': {
    story: `A snapshot does not replace a session that the server already has. A follower misses a write, and gets it in a
      snapshot. Its session still has the old number, so it alone executes the retry again.`,
    source: 'atomix/atomix#341',
    edits: [
      serverImports,
      inService.server(
        'replicated: data as Replicated,',
        `replicated: { ...data, sessions: pairsOf(s.replicated.sessions).reduce(
          (all, [client, known]) => (lookup(all, client)?.id === known.id ? withKey(all, client, known) : all),
          data.sessions,
        ) },`,
      ),
    ],
  },
});

export const reported3D = mutantsOf('3D', {
  'old-round-blocks-later-reads': {
    story: `A leader that is replaced keeps waiting for its open round. It is elected again, but nobody confirms a probe of
      the old term. No further round begins, and no read returns while it leads.`,
    source: 'etcd-io/etcd#9566',
    edits: inService.server('{ ...s, ...noWork }', '{ ...s, ...noWork, round: s.round }'),
  },
});
