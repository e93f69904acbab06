/** One short run that uses all extensions, and Rafts that differ from the reference in it. */
import { labs } from '../../../labs/index.ts';
import { journal } from '../../../labs/shared/store/journal.ts';
import { extend } from '../../../reference/extensions/index.ts';
import { andThen, is, type Layered, only } from '../../../reference/extensions/layer.ts';
import { raft } from '../../../reference/raft.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { World } from '../../index.ts';
import { scenarioIn } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import type { Subject } from '../../run/subject.ts';
import { ADMINISTRATOR, type AdminRequest, requestTo } from '../../trace/administrator.ts';
import type { RecordedRun } from './run-reader.ts';

export const whole: Layered = extend(raft);

export const obedientLearner: Pick<Layered, 'handleCustom'> = {
  handleCustom: (s, m, env) =>
    is(m, 'TimeoutNow') && env.id === 's4'
      ? raft.electionTimeout(s, env)
      : whole.handleCustom(s, m, env),
};

/** Commits a joint configuration and leaves it in one step. */
export const eager: Layered = {
  ...whole,
  handleAppendEntriesResponse: (s, m, env) =>
    andThen(whole.handleAppendEntriesResponse(s, m, env), (next) =>
      next.commitIndex > s.commitIndex ? whole.heartbeatTimeout(next, env) : only(next),
    ),
};

const initial = ['s1', 's2', 's3'];
const servers = [...initial, 's4'];

function tour(world: World): void {
  const admin = world.puppet(ADMINISTRATOR);
  const leader = (): ServerId =>
    world.reach('a server leads', () => servers.find((id) => world.state(id).role === 'leader'));
  const ask = (request: AdminRequest, times: number): void => {
    for (let asked = 0; asked < times; asked++) {
      admin.send(requestTo(leader(), request));
      world.run(70);
    }
  };
  const first = leader();
  ask({ name: 'Reconfigure', body: { voters: initial, learners: ['s4'] } }, 3);
  const head = { type: 'Custom', term: world.state(first).currentTerm } as const;
  admin.send({
    ...head,
    to: first,
    name: 'PreVoteRequest',
    body: { lastLogIndex: 9, lastLogTerm: head.term },
  });
  const to = first === 's1' ? 's2' : 's1';
  ask({ name: 'TransferLeadership', body: { to } }, 1);
  ask({ name: 'Reconfigure', body: { voters: [first], learners: ['s4'] } }, 4);
  const term = world.state('s4').currentTerm;
  admin.send({ ...head, term, to: 's4', name: 'TimeoutNow', body: null });
  world.run(20);
}

export function recordedTour(subject: Subject, seed = 1): RecordedRun {
  const service = { machine: journal, snapshotEvery: 2 };
  const setup = () => ({
    servers: [...servers, ADMINISTRATOR],
    puppets: [ADMINISTRATOR],
    initial,
    service,
  });
  const scenario = { ...scenarioIn(labs, '2E.1'), setup, play: tour };
  const { recording } = play({ scenario, seed, subject, properties: [], record: true });
  if (recording === null) throw new Error('the run was not recorded');
  return recording;
}
