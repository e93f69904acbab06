import { expect, it } from 'vitest';
import {
  andThen,
  is,
  type Layered,
  only,
  type State,
  tell,
} from '../../../reference/extensions/layer.ts';
import { raft } from '../../../reference/raft.ts';
import { append } from '../../../reference/replication.ts';
import type { Environment, ServerId, Step } from '../../../skeleton/contract/index.ts';
import { subjectOf } from '../../run/scenarios.test-helper.ts';
import { eager, obedientLearner, recordedTour, whole } from './extensions.test-helper.ts';
import { entriesValue } from './messages.ts';
import { formatFindings, spec } from './trace-check.test-helper.ts';
import { checkTrace, type TraceFindings } from './trace-check.ts';

function findingsOf(handlers: Partial<Layered>): TraceFindings {
  return checkTrace(spec, recordedTour(subjectOf({ ...whole, ...handlers })), { labs: [] });
}

/** A leader that sends `TimeoutNow` in the step in which it appends a configuration. */
function handsOverTo(to: ServerId): Partial<Layered> {
  return {
    handleCustom: (s, m, env) =>
      andThen(whole.handleCustom(s, m, env), (next) =>
        is(m, 'Reconfigure') && next.log.at(-1)?.payload.kind === 'config'
          ? only(next, tell(next, { to, name: 'TimeoutNow', body: null }, env))
          : only(next),
      ),
  };
}

function withVoters(s: State, voters: ServerId[][], env: Environment): Step<State> {
  const payload = { kind: 'config', servers: ['s1', 's2', 's3'], voters } as const;
  const { state, effects } = append(s, payload, env);
  return only(state, ...effects.filter(({ type }) => type !== 'accepted'));
}

/** A Raft that answers `Reconfigure` with these configurations, all in one step. */
function appends(...all: ServerId[][][]): Partial<Layered> {
  return {
    handleCustom: (s, m, env) =>
      is(m, 'Reconfigure')
        ? all.reduce(
            (step, voters) => andThen(step, (next) => withVoters(next, voters, env)),
            only(s),
          )
        : whole.handleCustom(s, m, env),
  };
}

it.each(Object.entries({ whole, eager }))('the %s Raft takes only allowed steps', (_, right) => {
  const { forbidden, beyond, actions } = findingsOf(right);
  expect(forbidden).toBeNull();
  expect([...beyond.keys()]).toEqual([]);
  expect(actions.get('HandleCustom')).toBeGreaterThan(15);
});

it('a learner must not obey TimeoutNow', () => {
  const findings = findingsOf(obedientLearner);
  expect(findings.forbidden?.event).toMatchObject({
    server: 's4',
    input: { message: { name: 'TimeoutNow' } },
  });
  expect(formatFindings(findings)).toContain('(JointBelongs in RaftJoint.tla)');
});

const wrong: Readonly<Record<string, Partial<Layered>>> = {
  StartElection: { electionTimeout: raft.electionTimeout },
  MissesLeader: {
    handleCustom: (s, m, env) => whole.handleCustom({ ...s, leaderId: null }, m, env),
  },
  IsVoter: handsOverTo('s4'),
  MayReconfigure: appends(
    [
      ['s1', 's2', 's3'],
      ['s1', 's2'],
    ],
    [['s1', 's2']],
  ),
  MayFollow: appends([['s1'], ['s1', 's2']]),
  CommittedInOwnTerm: appends([['s1', 's2']]),
  SnapshotVoters: { takeSnapshot: raft.takeSnapshot },
};

it.each(Object.entries(wrong))('a step that breaks %s is explained by it', (name, handlers) => {
  expect(formatFindings(findingsOf(handlers))).toContain(`(${name} in Raft`);
});

it('`voters` counts only in a run of the export `extended`, and only if some server does not vote', () => {
  const valueWith = (more: object, puppets: ServerId[]) =>
    entriesValue([{ term: 1, payload: { kind: 'config', servers: ['a', 'b'], ...more } }], {
      puppets,
    });
  const plain = valueWith({}, []);
  expect(valueWith({ voters: [['a']] }, [])).toBe(plain);
  expect(valueWith({ voters: [['b', 'a']] }, ['admin'])).toBe(plain);
  expect(valueWith({ voters: [['a']] }, ['admin'])).not.toBe(plain);
});
