/** Variants that change the cluster differently. */
import { change, variantsOf } from '../mutant.ts';
import { elections } from './elections.ts';

export const membership = variantsOf({
  'catches-up-first': {
    story: `A new server gets the log before it counts (dissertation §4.2.1). The leader rejects the change until the
      server has all committed entries.`,
    edits: [
      change.membership(
        'const leader = added === undefined ? s : meet(s, added);',
        `if (added !== undefined && s.learner !== added) {
    const teacher = { ...meet(s, added), learner: added };
    return { state: teacher, effects: [...replicateToAll(teacher, env), rejected(env.id)] };
  }
  const isBehind = added !== undefined && (s.matchIndex[added] ?? 0) < s.commitIndex;
  if (isBehind) return { state: s, effects: [rejected(env.id)] };
  const leader = { ...s, learner: null };`,
      ),
      change.membership('import { append } from', 'import { append, replicateToAll } from'),
      change.replication(
        'return peers(s, env).map((peer) => replicate(s, peer, env));',
        `const others = peers(s, env);
  const learns = (s.learner ?? null) !== null && !others.includes(s.learner);
  return [...others, ...(learns ? [s.learner] : [])].map((peer) => replicate(s, peer, env));`,
      ),
      change.election("    role: 'leader',\n", "    role: 'leader',\n    learner: null,\n"),
    ],
  },
  'noop-only-on-request': {
    story: `A new leader appends a no-op only when it is asked for a change. Until then, or until the next command, it does
      not commit a configuration of an older term.`,
    edits: [
      change.membership('return isUnderWay(leader) ? appendNoop(leader, env) : {', 'return {'),
      change.membership(' && !isUnderWay(s);', ';'),
      change.membership(
        'if (!hasCommitted(s)) return',
        'if (!hasCommitted(s) || isUnderWay(s)) return',
      ),
    ],
  },
  'no-commands-during-changes': {
    story: `A leader rejects commands while a configuration change is in progress. Clients try again.`,
    edits: [
      change.replication(
        "if (s.role !== 'leader') return { state: s, effects: [rejected(s.leaderId)] };",
        `const changing = configurationIndex(s, lastIndex(s)) > s.commitIndex;
  if (s.role !== 'leader' || changing) return { state: s, effects: [rejected(s.leaderId)] };`,
      ),
      change.replication('import { belongs, ', 'import { belongs, configurationIndex, '),
    ],
  },
  'announces-its-removal': {
    story: `A leader that has committed its own removal sends its commitIndex to the others before it steps down.`,
    edits: change.replication(
      'return stepDown(committed); // lab 2E',
      `{
    const news = replicateToAll(committed.state, env);
    return stepDown({ ...committed, effects: [...committed.effects, ...news] });
  }`,
    ),
  },
  'pre-vote-against-removed-servers': {
    story: `Servers handle the vote requests of removed servers, but elections start with a pre-vote. A server that
      hears from a leader grants no pre-vote, so a removed server never starts a real election.`,
    edits: [
      ...elections['pre-vote'].edits,
      change.configuration(
        'return believesInLeader && isStranger;',
        'return believesInLeader && isStranger && s === null;',
      ),
    ],
  },
});
