import { describe, expect, it } from 'vitest';
import type { Custom, Json, Raft, RequestVoteResponse } from '../../skeleton/contract/index.ts';
import { emptyDisk } from '../trace/log.ts';
import type { Scenario } from './scenario.ts';
import {
  type ChatterState,
  chatter,
  heardBy,
  playOn,
  scenarioOf,
  subjectOf,
} from './scenarios.test-helper.ts';
import type { RunResult } from './verdict.ts';

const setup: Scenario['setup'] = () => ({ servers: ['s1', 'p'], puppets: ['p'] });

/** Plays with one server and one puppet. */
function play(raft: Raft, what: Scenario['play']): RunResult {
  const result = playOn(subjectOf(raft), scenarioOf(what, { setup }), { record: true });
  expect(result.verdict).toBe('passed');
  return result;
}

const word = { type: 'Custom', to: 's1', term: 7, name: 'word', body: null } as const;
const noVote = { type: 'RequestVoteResponse', to: 's1', term: 3, voteGranted: false } as const;

describe('a puppet', () => {
  it('runs no code of the submission', () => {
    const { recording } = play(chatter, (world) => {
      world.run(1_000);
      expect(() => world.state('p')).toThrow('p is a puppet and has no state');
    });
    const steps = recording?.events.filter((event) => event.kind === 'step') ?? [];
    expect(new Set(steps.map(({ server }) => server))).toEqual(new Set(['s1']));
  });

  it('sends messages that arrive after one millisecond, even over a bad network', () => {
    const { recording } = play(chatter, (world) => {
      world.network.weather({ loss: 1, delay: [50, 50] });
      world.puppet('p').send(word);
      world.run(0.999);
      expect(heardBy(world, 's1')).toEqual([]);
      world.run(0.001);
      expect(heardBy(world, 's1')).toEqual(['p:7']);
    });
    expect(recording?.events).toContainEqual({
      kind: 'puppet',
      n: 3,
      at: 0,
      server: 'p',
      direction: 'says',
      message: { ...word, from: 'p' },
    });
  });

  it('sends nothing through a cut link, a loss or a hold', () => {
    play(chatter, (world) => {
      const puppet = world.puppet('p');
      const said = () => {
        puppet.send(word);
        world.run(2);
        return heardBy(world, 's1').length;
      };
      world.network.cut('p', 's1');
      expect(said()).toBe(0);
      world.network.heal();
      const end = world.network.lose(({ from }) => from === 'p');
      expect(said()).toBe(0);
      end();
      const held = world.network.hold(({ from }) => from === 'p');
      expect(said()).toBe(0);
      held.release();
      world.run(2);
      expect(heardBy(world, 's1')).toHaveLength(1);
      expect(said()).toBe(2);
    });
  });

  it('remembers all received messages, and passes them to its listener', () => {
    play(chatter, (world) => {
      const puppet = world.puppet('p');
      const first: number[] = [];
      const second: number[] = [];
      world.run(120);
      puppet.listen(({ term }) => first.push(term));
      world.run(100);
      puppet.listen(({ term }) => second.push(term));
      world.run(100);
      expect(puppet.heard.map(({ term }) => term)).toEqual([1, 2, 3]);
      expect([first, second]).toEqual([[2], [3]]);
    });
  });

  it('cannot send an invalid message', () => {
    const scenario = scenarioOf((world) => world.puppet('p').send({ ...noVote, term: -1 }), {
      setup,
    });
    expect(() => playOn(subjectOf(chatter), scenario)).toThrow('term');
  });
});

describe('a custom message', () => {
  const hear: NonNullable<Raft['handleCustom']> = (state, { name }) => ({
    state: { ...state, heard: [name] } as ChatterState,
    effects: [],
  });

  /** Answers a `Custom` message with its term and leader, and with a vote, which puppets must not send. */
  const polite: Raft = {
    ...chatter,
    handleCustom(state, message, env) {
      if (message.name !== 'word') return hear(state, message, env);
      const route = { from: env.id, to: message.from, term: state.currentTerm };
      const body = { role: state.role, leaderId: state.leaderId };
      const answer: Custom = { type: 'Custom', ...route, name: 'answer', body };
      const vote: RequestVoteResponse = {
        type: 'RequestVoteResponse',
        ...route,
        voteGranted: true,
      };
      return {
        state,
        effects: [
          { type: 'send', message: vote },
          { type: 'send', message: answer },
        ],
      };
    },
  };

  function answersTo(what: Scenario['play']) {
    return said(play(polite, what));
  }

  const answer = {
    type: 'Custom',
    from: 'p',
    to: 's1',
    name: 'answer',
    body: { role: 'follower', leaderId: null },
  };

  it("is answered by the submission's code for a fresh follower, with custom messages only", () => {
    expect(answersTo((world) => world.run(150))).toEqual([{ ...answer, term: 0 }]);
  });

  it('is answered in the highest term that the puppet has seen', () => {
    const answers = answersTo((world) => {
      world.puppet('p').send(noVote);
      world.run(150);
    });
    expect(answers).toEqual([
      { ...noVote, from: 'p' },
      { ...answer, term: 3 },
    ]);
  });

  it('also reaches the listener', () => {
    play(polite, (world) => {
      const names: string[] = [];
      world.puppet('p').listen((message) => names.push(message.type));
      world.run(150);
      expect(names).toEqual(['Custom']);
      expect(heardBy(world, 's1')).toEqual(['answer']);
    });
  });

  it('gets no answer if the submission has no handler for it', () => {
    const { handleCustom: _, ...deaf } = polite;
    expect(said(play(deaf, (world) => world.run(150)))).toEqual([]);
  });
});

/** Sends one message after 100 ms, in term 2. */
function asking(name: string, body: Json, answer: (request: Custom) => Json | undefined): Raft {
  const message = { type: 'Custom', from: 's1', to: 'p', term: 2, name, body } as const;
  return {
    ...chatter,
    electionTimeout: (state) => ({ state, effects: [{ type: 'send', message }] }),
    handleCustom(state, m, { id }) {
      const reply = id === 'p' ? answer(m) : undefined;
      if (reply === undefined) return { state, effects: [] };
      const response = { ...m, from: id, to: m.from, name: 'PreVoteResponse', body: reply };
      return { state, effects: [{ type: 'send', message: response }] };
    },
  };
}

function said({ recording }: RunResult) {
  return recording?.events.flatMap((event) =>
    event.kind === 'puppet' && event.direction === 'says' ? [event.message] : [],
  );
}

describe('in labs 2F and 2G, a puppet', () => {
  const position = { lastLogIndex: 0, lastLogTerm: 0 };
  const extended = (raft: Raft, what: Scenario['play'] = (world) => world.run(150)) =>
    playOn(subjectOf(raft), scenarioOf(what, { setup, isExtended: true }), { record: true });
  const fails = (): never => {
    throw new Error('the disk lacks my field');
  };

  it.each([
    ['denies', {}, () => ({ granted: false }), {}],
    ['is silent', { round: 4 }, () => undefined, { round: 4 }],
    ['throws', { round: 4 }, fails, { round: 4 }],
    ['grants with a field', { round: 4 }, () => ({ granted: true, of: 4 }), { of: 4 }],
    ['denies with a field', {}, () => ({ granted: false, of: 4 }), { of: 4 }],
  ])('grants a pre-vote if the submission %s', (_, asked, answer, fields) => {
    const result = extended(asking('PreVoteRequest', { ...position, ...asked }, answer));
    expect(said(result)).toEqual([
      expect.objectContaining({ term: 2, body: { granted: true, ...fields } }),
    ]);
  });

  it('denies a pre-vote of an older term, and tells its own', () => {
    const raft = asking('PreVoteRequest', position, () => ({ granted: true }));
    const result = extended(raft, (world) => {
      world.puppet('p').send(noVote);
      world.run(150);
    });
    expect(said(result)?.at(-1)).toMatchObject({ term: 3, body: { granted: false } });
  });

  it('does not pass TimeoutNow to the submission', () => {
    expect(extended(asking('TimeoutNow', null, fails)).verdict).toBe('passed');
  });

  it.each([
    ['expect', 'Poll', 500, true],
    ['reach', 'Poll', 500, true],
    ['expect', 'Poll', 5_000, false],
    ['expect', 'PreVoteRequest', 500, false],
  ] as const)('says whose code has answered: %s, %s, %i ms', (wait, name, ms, isSaid) => {
    const raft = asking(name, position, () => undefined);
    const { verdict, text } = extended(raft, (world) => world[wait]('s1 leads', () => false, ms));
    expect(verdict).toBe('no progress');
    expect(text.includes(`, but your own code handles ${name}`)).toBe(isSaid);
  });
});

it.each([
  ['a denial of the contract', { granted: false }, { granted: true }],
  ['silence', undefined, { granted: true }],
  ['a response of its own', { vote: 'no' }, { vote: 'no' }],
])("in other labs, a puppet answers the contract's pre-vote after %s", (_, own, body) => {
  const raft = asking('PreVoteRequest', { lastLogIndex: 0, lastLogTerm: 0 }, () => own);
  const scenario = scenarioOf((world) => world.run(150), { setup });
  expect(said(playOn(subjectOf(raft), scenario, { record: true }))).toMatchObject([{ body }]);
});

it('on a slow disk, a puppet gives an answer that waits for a write', () => {
  const plain = asking('Poll', null, () => undefined);
  const message = { ...word, from: 'p' };
  const raft: Raft = {
    ...plain,
    handleCustom(state, { name }) {
      if (name === 'Poll') return { state, effects: [{ type: 'persist', state: emptyDisk }] };
      return { state, effects: name === 'Stored' ? [{ type: 'send', message }] : [] };
    },
  };
  const scenario = scenarioOf((world) => world.run(150), { setup, hasSlowDisks: true });
  expect(said(playOn(subjectOf(raft), scenario, { record: true }))).toEqual([message]);
});
