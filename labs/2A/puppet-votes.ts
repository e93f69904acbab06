/** One real server votes, and puppets are the candidates. It must grant and deny the right votes. */
import { oneAmongPuppets, QUIET } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { ALL_HEARD, amongPuppets } from '../stage.ts';
import { freeVoteIsGranted } from './rules.ts';
import { mustStayLeader, startsElection, votesFor } from './stage.ts';

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 3,
  seeds: 3,
  sometimes: [],
  setup: oneAmongPuppets(3),
};

export const puppetVotes = scenarios(defaults, {
  '2A.11': {
    name: 'one-vote-per-term',
    title: 'A server votes for one candidate per term, even if requests are late or repeated',
    story: `Peer A gets the server’s vote and becomes leader of the term. Peer B is a candidate of the same term. Its
      requests arrive again and again: right after the vote, after a repeated request from A, and after heartbeats from
      A. The server must deny all of them, because only a newer term clears its vote. eliben/raft and etcd cleared the
      vote whenever a server became a follower, and so could elect two leaders in one term. Such a server passes MIT’s
      tests.`,
    seeds: 4,
    play: amongPuppets((world, server, one, other) => {
      const pairs = [
        { a: one, b: other },
        { a: other, b: one },
      ];
      for (const { a, b } of pairs) {
        const term = votesFor(server, a);
        b.becomeCandidate(term);
        const ask = (...candidates: (typeof a)[]) => {
          for (const candidate of candidates) candidate.sendRequestVote();
          world.run(ALL_HEARD);
        };
        ask(b, b);
        ask(a, b);
        a.becomeLeader();
        a.sendAppendEntries();
        ask(b);
        a.sendAppendEntries();
        ask(a, b);
        a.sendAppendEntries();
        ask(b);
        if (server.currentTerm !== term) world.notReached(`${server.id} stays in term ${term}`);
      }
    }),
  },
  '2A.12': {
    name: 'candidate-keeps-its-vote',
    title: 'A candidate that has voted for itself denies its vote to others',
    story: `The server starts an election. Before any reply arrives, other candidates of the same term ask for its vote.
      The server must deny its vote once it has voted for itself. In nebula’s Raft, a candidate voted a second
      time.`,
    play: amongPuppets((world, server) => {
      let term = 0;
      for (let round = 0; round < 4; round += 1) {
        term = startsElection(server, term);
        for (const rival of server.peers) {
          rival.becomeCandidate(term);
          rival.sendRequestVote();
        }
        world.run(ALL_HEARD);
      }
    }),
  },
  '2A.13': {
    name: 'leader-keeps-its-vote',
    title: 'A leader denies its vote to a candidate of its own term, and remains leader',
    story: `The server became leader with its own vote and the vote of peer B. Peer A got none of its messages. A is a
      candidate of the same term, and asks the leader for its vote three times. The leader has already voted, and
      remains leader. etcd once cleared votedFor when a server became leader. With the leader’s vote, A could become a
      second leader of the term.`,
    sometimes: ['elected'],
    play: amongPuppets((_world, server, a, b) => {
      const term = server.becomesLeader([b]);
      a.becomeCandidate(term);
      for (let time = 0; time < 3; time += 1) {
        a.sendRequestVote();
        mustStayLeader(server, term, {
          ms: 100,
          although: `${a.id} asks for its vote in that term`,
        });
      }
    }),
  },
  '2A.14': {
    name: 'same-candidate-asks-again',
    title: 'A candidate that asks again in the same term gets the vote again',
    story: `A reply was lost, or the network duplicated the request: the candidate that has the server’s vote asks once
      more. The reply must grant the vote again ("votedFor is null or candidateId"). A server that denies it the second
      time can make a candidate lose an election that it should win. MIT’s network never duplicates a message, so its
      tests do not see this.`,
    kind: 'liveness',
    play: amongPuppets((world, server, candidate) => {
      const term = votesFor(server, candidate);
      for (let time = 0; time < 3; time += 1) {
        world.run(ALL_HEARD);
        const before = candidate.heard('RequestVoteResponse').length;
        candidate.sendRequestVote();
        world.expect(
          `${server.id} replies to the repeated request of ${candidate.id} in term ${term}`,
          () => candidate.heard('RequestVoteResponse').length > before,
          1_000,
        );
        if (candidate.isDenied(term)) {
          const seen = `${server.id} voted for ${candidate.id} in term ${term}, and denies its vote when ${candidate.id} asks again`;
          world.breach(freeVoteIsGranted, seen);
        }
      }
    }),
  },
  '2A.15': {
    name: 'new-term-new-vote',
    title: 'In a new term a server votes for the first candidate that asks',
    story: `The server has voted, for itself or for another server. A candidate of a newer term asks once. The server
      must first adopt the term, which clears votedFor, and only then check votedFor. So it grants its vote at the first
      request, and in the term of that request. If it checks votedFor first, it wastes one request per term. If it
      increments its own term on each request, the candidate never catches up.`,
    kind: 'liveness',
    play: amongPuppets((world, server, one, other) => {
      for (const candidate of [one, other, one, other]) {
        world.run(QUIET);
        const term = server.newTerm(3);
        candidate.becomeCandidate(term);
        candidate.sendRequestVote();
        world.expect(
          `${server.id} replies to ${candidate.id}, a candidate of the new term ${term}, in that term`,
          () => candidate.hasVote() || candidate.isDenied(),
          1_000,
        );
        if (candidate.isDenied()) {
          const seen = `${server.id} has not voted in term ${term}, and denies its vote to ${candidate.id}, the first to ask`;
          world.breach(freeVoteIsGranted, seen);
        }
      }
    }),
  },
});
