/** The examples of the handouts 2E to 2G, on the reference with and without their rules. "The bug of 2015" is a story. */
import { describe, expect, it } from 'vitest';
import { Cluster } from '../../../reference/tests/cluster.test-helper.ts';
import { bundle, type Edit } from '../../sandbox/compile/bundle.ts';
import { load } from '../../sandbox/load/load.ts';
import { believesItsMatchIndex, change, editsOf, withoutAssertions } from '../mutant.ts';

const joint = editsOf('extensions/joint.ts');
const learners = editsOf('extensions/learners.ts');
const preVote = editsOf('extensions/pre-vote.ts');
const check = editsOf('extensions/check-quorum.ts');
const transfer = editsOf('extensions/transfer.ts');
const list = (names: string) => names.match(/\w+/g) ?? [];

/** Each move also delivers its messages, among all servers or the named ones. */
class Example extends Cluster {
  of = (id: string) => this.machine(id).state;
  logs = () => this.machines.map(({ state }) => state.log.map(({ term }) => term).join(''));
  settle = (among?: string) => this.calm(among === undefined ? undefined : list(among));

  /** Returns true if the server wins. Leases have ended before. */
  elect(id: string, among?: string) {
    for (const { state, env } of this.machines) if (state.role !== 'leader') this.heartbeat(env.id);
    this.startElection(id);
    this.settle(among);
    return this.of(id).role === 'leader';
  }
  beat(id: string, among?: string) {
    this.heartbeat(id);
    this.settle(among);
  }
  write(id: string, among?: string) {
    this.propose(id, `from ${id}`);
    this.settle(among);
    this.beat(id, among);
  }
  become(id: string, servers: string, among?: string) {
    expect(this.change(id, list(servers))).toBe(true);
    this.settle(among);
    this.beat(id, among);
  }
  request(to: string, [voters = '', others = '']: string[], among?: string) {
    const body = { voters: list(voters), learners: list(others) };
    this.send({ type: 'Custom', name: 'Reconfigure', from: 'admin', to, term: 0, body });
    this.deliver(0);
    this.settle(among);
  }
  handOver(to: string, target: string) {
    this.send({
      type: 'Custom',
      name: 'TransferLeadership',
      from: 'admin',
      to,
      term: 0,
      body: { to: target },
    });
    this.deliver(0);
  }
  crash(ids: string) {
    for (const id of list(ids)) this.restart(this.machine(id));
  }
  isConsistent() {
    const all = this.machines.map(({ applied }) =>
      applied.map((one) => JSON.stringify(one)).join(),
    );
    return all.every((one) => all.every((other) => one.startsWith(other) || other.startsWith(one)));
  }
}

describe.each([true, false])('with its rule: %s', (hasRule) => {
  /** The first server leads, and has committed a command. */
  async function start(first: string, others: string, edit: Edit, name?: 'extended') {
    const code = await bundle('reference', { edits: hasRule ? [] : [withoutAssertions, edit] });
    const c = new Example(list(first), list(others), load(code).boot(0, name).raft);
    const [leader = ''] = list(first || others);
    c.elect(leader);
    c.write(leader);
    return c;
  }

  async function withLearners(edit: Edit) {
    const c = await start('a b c', 'd e', edit, 'extended');
    c.request('a', ['a b c', 'd e']);
    c.beat('a');
    return c;
  }

  it('2E step 1: an uncommitted configuration counts', async () => {
    const edit = change.configuration(
      'return configurationAt(s, lastIndex(s)',
      'return configurationAt(s, s.commitIndex',
    );
    const c = await start('s1 s2 s3', 's4 s5', edit);
    c.become('s1', 's1 s2 s3 s4');
    c.become('s1', 's1 s2 s3 s4 s5');
    c.crash('s1 s2');
    expect(c.machines.map(({ state }) => state.commitIndex)).toEqual([0, 0, 3, 3, 3]);
    expect(c.elect('s3', 's3 s4 s5')).toBe(true);
    if (hasRule) expect(c.elect('s1', 's1 s2')).toBe(false);
    else expect(() => c.elect('s1', 's1 s2')).toThrow('s3 and s1 lead term 2');
  });

  it('2E step 1: a snapshot has the configuration at its index', async () => {
    const edit = change.snapshot('configurationAt(s, index,', 'configurationAt(s, s.log.length,');
    const c = await start('s1 s2 s3 s4 s5', 's6', edit);
    c.write('s1');
    c.become('s1', 's1 s2 s3 s4 s5 s6', 's1 s2');
    c.snapshot(c.machine('s2'), 2);
    c.elect('s3', 's3 s4 s5');
    c.write('s3');
    expect(c.logs()[1]).toBe('2');
    expect(c.elect('s2', 's2 s3 s4')).toBe(hasRule);
  });

  it('2E step 2: a new server waits', async () => {
    const edit = change.configuration(
      '?? env.servers;',
      '?? (env.servers.length ? env.servers : [env.id]);',
    );
    const c = await start('s1 s2 s3', 's4', edit);
    // A cluster refuses a second leader of a term, so s4 begins in one of its own.
    const alone = await start('', 's4', edit);
    c.machine('s4').disk = alone.machine('s4').disk;
    c.crash('s4');
    c.become('s1', 's1 s2 s3 s4');
    expect(new Set(c.logs())).toEqual(new Set(['11']));
    expect(c.isConsistent()).toBe(hasRule);
  });

  it('2E step 4: a removed leader does not count itself', async () => {
    const edit = change.commit(
      'indexOfQuorum(reached, s, env)',
      '[own, ...Object.values(s.matchIndex)].sort().at(-2)',
    );
    const c = await start('s1 s2 s3 s4', '', edit);
    c.change('s1', list('s2 s3 s4'));
    for (const _ of list('s2 s3 s4')) c.deliver(0);
    c.settle('');
    c.write('s1', 's1 s2');
    expect(c.logs()).toEqual(['111', '111', '11', '11']);
    expect(c.elect('s3', 's3 s4')).toBe(true);
    expect(c.isConsistent()).toBe(hasRule);
  });

  it.each(['isMember', 'isMember || configurationAt(s, s.commitIndex, env).includes(env.id)'])(
    '2E step 4: a removed server starts elections (%#)',
    async (rule) => {
      const c = await start(
        's1',
        's2',
        change.configuration('isMember || wasMember(s, env)', rule),
      );
      c.become('s1', 's1 s2');
      c.elect('s2');
      c.write('s2');
      c.become('s2', 's1', '');
      c.crash('s2');
      expect(c.logs()).toEqual(['112', '1122']);
      expect(c.elect('s1')).toBe(false);
      c.elect('s2');
      expect(c.elect('s1')).toBe(hasRule);
    },
  );

  it('2E step 5: a removed server is ignored', async () => {
    const c = await start(
      's1 s2 s3 s4',
      '',
      change.configuration('believesInLeader && isStranger', 'false'),
    );
    c.become('s1', 's1 s2 s3');
    expect(c.logs()).toEqual(['11', '11', '11', '1']);
    expect(c.elect('s4')).toBe(false);
    expect(c.of('s1').role === 'leader').toBe(hasRule);
  });

  it.each([
    believesItsMatchIndex,
    change.replication(
      'Math.min(matchIndexOf(s, m.from), nextIndex - 1)',
      'matchIndexOf(s, m.from)',
    ),
  ])('2E step 5: a rejection lowers both indexes (%#)', async (edit) => {
    const c = await start('s1 s2 s3 s4', '', edit);
    while (c.of('s4').log.length < 100) c.write('s1');
    c.become('s1', 's1 s2 s3');
    c.machine('s4').disk = null;
    c.crash('s4');
    c.become('s1', 's1 s2 s3 s4', 's1 s2 s3');
    c.send({
      type: 'AppendEntriesResponse',
      from: 's4',
      to: 's1',
      term: 1,
      success: true,
      matchIndex: 100,
    });
    for (let beats = 0; beats < 10; beats++) c.beat('s1');
    expect(c.of('s4').log.length === 102).toBe(hasRule);
  });

  it('2F step 1: a server asks first', async () => {
    const edit = preVote('if (!mustAsk)', 'if (true)');
    const c = await start('s1 s2 s3', '', edit, 'extended');
    for (let elections = 0; elections < 3; elections++) c.elect('s3', '');
    c.beat('s1');
    expect([c.of('s3').currentTerm, c.of('s1').role]).toEqual(
      hasRule ? [1, 'leader'] : [4, 'follower'],
    );
  });

  it('2F step 1: a denial tells the term', async () => {
    const edit = preVote(' && logOk;', ' && logOk; if (m.term < s.currentTerm) return only(s);');
    const c = await start('s1 s2 s3', '', edit, 'extended');
    c.handOver('s1', 's3');
    c.deliver(0);
    c.settle('');
    expect([c.elect('s2', 's2 s3'), c.elect('s2', 's2 s3')]).toEqual([false, hasRule]);
  });

  it('2F step 2: a follower has a lease', async () => {
    const c = await start('s1 s2 s3', '', preVote('state.leaderId !== null', 'false'), 'extended');
    c.startElection('s3');
    c.settle('s2 s3');
    c.beat('s1', 's1 s2');
    expect(c.of('s1').role === 'leader').toBe(hasRule);
  });

  it('2F step 3: a leader that receives nothing steps down', async () => {
    const c = await start('s1 s2 s3', '', check('hasQuorum(heard, s, env)', 'true'), 'extended');
    c.startElection('s1'); // A round ends.
    c.heartbeat('s1');
    for (const _ of list('s2 s3')) c.deliver(0);
    c.settle('');
    c.startElection('s1');
    expect(c.of('s1').role === 'follower').toBe(hasRule);
  });

  it('2F step 3: a new server is not silent', async () => {
    const edit = check(
      '!s.silent?.servers.includes(server)',
      'server === env.id || s.matchIndex[server] > 0',
    );
    const c = await start('s1', 's2', edit, 'extended');
    c.become('s1', 's1 s2', '');
    c.startElection('s1');
    expect(c.of('s1').role === 'leader').toBe(hasRule);
  });

  it('2F step 4: the log stops growing', async () => {
    const edit = transfer('transferOf(s) ? only(s, rejected(null)) : inner.client', 'inner.client');
    const c = await start('s1 s2 s3', '', edit, 'extended');
    c.handOver('s1', 's2');
    const timeoutNow = c.wire.splice(0);
    c.write('s1', 's1 s3');
    c.wire = timeoutNow;
    c.settle();
    expect(c.machines.map(({ state }) => state.role)).toEqual([
      'follower',
      hasRule ? 'leader' : 'candidate',
      'follower',
    ]);
  });

  it.each([transfer('isOver ? null', 'false ? null'), transfer(' && !transferOf(s)', '')])(
    '2F step 5: a transfer ends (%#)',
    async (edit) => {
      const c = await start('s1 s2 s3', '', edit, 'extended');
      for (let requests = 0; requests < 20; requests++) {
        c.handOver('s1', 's2');
        c.beat('s1', 's1 s3');
        c.propose('s1', 'again');
        c.settle('s1 s3');
      }
      expect(c.of('s1').commitIndex > 1).toBe(hasRule);
    },
  );

  it('2G step 1: learners do not count', async () => {
    const c = await withLearners(
      change.configuration('indexes = voters(s, env)', 'indexes = [configuration(s, env)]'),
    );
    c.write('a', 'a d e');
    expect(c.elect('b', 'b c')).toBe(true);
    expect(c.of('a').commitIndex <= c.of('b').log.length).toBe(hasRule);
  });

  it('2G step 2: a learner starts no election', async () => {
    const c = await withLearners(learners('(c.voters?.flat() ?? c.servers)', 'c.servers'));
    c.request('a', ['a b d', 'c e']);
    c.beat('a');
    c.beat('a');
    expect(c.elect('c', 'b c d')).toBe(!hasRule);
  });

  it('2G step 3: a change of the voters is joint', async () => {
    const c = await withLearners(joint('voters: [old, next]', 'voters: [next]'));
    c.request('a', ['a d e'], 'a d e');
    expect(c.elect('b', 'b c')).toBe(true);
    c.write('b', 'b c');
    expect(c.isConsistent()).toBe(hasRule);
  });

  it('2G step 4: a learner catches up', async () => {
    const c = await withLearners(learners('Math.max(goal, 1)', '0'));
    c.write('a', 'a b');
    c.request('a', ['a b c d', 'e'], 'a b');
    c.write('a', 'a b');
    expect(c.of('a').commitIndex === c.of('a').log.length).toBe(hasRule);
  });

  it('2G step 4: the goal needs a commit in the term', async () => {
    const c = await withLearners(learners(' && hasCommitted(s)', ''));
    for (let writes = 0; writes < 100; writes++) c.write('a', 'a b');
    c.crash('a b c');
    c.startElection('a');
    while (c.of('a').role !== 'leader') c.deliver(0);
    c.startElection('a'); // The round of check-quorum ends.
    while (!c.of('a').matchIndex['d']) c.deliver(0);
    c.settle('a b');
    c.request('a', ['a b c d', 'e'], 'a b');
    c.write('a', 'a b');
    expect(c.of('a').commitIndex === c.of('a').log.length).toBe(hasRule);
  });

  it('2G step 5: a new leader first commits the joint configuration', async () => {
    const c = await withLearners(joint(' && !isUnderWay(s)', ''));
    c.request('a', ['a d e'], 'a d');
    for (const id of list('b c e')) c.heartbeat(id);
    c.startElection('d');
    c.wire = c.wire.filter(({ to }) => to !== 'a');
    while (c.of('d').role !== 'leader') c.deliver(c.wire.findIndex(({ to }) => to !== 'a'));
    c.beat('d', 'd e');
    expect(c.elect('b', 'b c')).toBe(true);
    c.write('b', 'b c');
    expect(c.isConsistent()).toBe(hasRule);
  });
});
