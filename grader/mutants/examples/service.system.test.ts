/** The examples of the handouts 3C and 3D, on the reference service with and without their rules. */
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../skeleton/contract/index.ts';
import type { ServiceEffect, ServiceStep } from '../../../skeleton/contract/service.ts';
import { bundle, type Edit } from '../../sandbox/compile/bundle.ts';
import { loadService } from '../../sandbox/load/load-service.ts';
import { editsOf } from '../mutant.ts';

const reads = editsOf('service/reads.ts');
const server = editsOf('service/server.ts');
const sessions = editsOf('service/sessions.ts');

const register = (client: string) => ({ type: 'register', client, number: 1 });
const read = (client: string, key = 'x') => ({ type: 'read', client, number: 1, key });
const write = (number: number, type: string, value: string, key = 'x') => ({
  ...{ type: 'write', client: 'ada', sessionId: 1, number },
  operation: { type, key, value },
});

describe.each([true, false])('with its rule: %s', (hasRule) => {
  /** s1 leads term 1. Ada has registered, and has appended "a" to x. */
  async function start(edit: Edit, size = 3) {
    const code = await bundle('reference', { main: 'kv.ts', edits: hasRule ? [] : [edit] });
    const { service, client } = loadService(code).boot('s1');
    const raft = { role: 'leader' as const, currentTerm: 1, leaderId: 's1', commitIndex: 2 };
    const servers = ['s1', 's2', 's3', 's4', 's5'].slice(0, size);
    const limits = { sessions: 2, logEntries: 3 };
    const env = { id: 's1', servers, random: () => 0, raft, limits };
    let { state } = service.start(env);
    const effects: ServiceEffect[] = [];
    const take = (step: ServiceStep<typeof state>) => {
      state = step.state;
      effects.push(...step.effects);
    };
    const sentTo = (to: string) =>
      effects.flatMap((one) =>
        one.type === 'send' && one.packet.to === to
          ? [one.packet.body as Record<string, Json>]
          : [],
      );
    const apply = (term: number, ...command: Json[]) =>
      take(
        service.apply(
          state,
          state.lastApplied + 1,
          { term, payload: { kind: 'command', command } },
          env,
        ),
      );
    const receive = (from: string, body: Json) =>
      take(service.receive(state, { from, to: 's1', body }, env));
    apply(1, register('ada'));
    apply(1, write(2, 'append', 'a'));
    return {
      ...{ env, client, effects, apply, receive, sentTo },
      get: (from: string) => receive(from, read(from)),
      confirm: (from: string, term = 1) => receive(from, { type: 'confirm', term, round: 1 }),
      outputs: (to: string) => sentTo(to).map(({ output }) => output),
      restart: () => take(service.start(env)),
      restore: (index: number, data: Json) => take(service.restore(state, index, data, env)),
      snapshot: () => effects.findLast((one) => one.type === 'snapshot')?.data ?? null,
    };
  }

  it('3C step 1: a snapshot has the state after its entry', async () => {
    const s = await start(server('index, state.replicated', 'index, s.replicated'));
    s.apply(1, write(3, 'append', 'b'));
    s.restart();
    s.restore(3, s.snapshot());
    s.apply(1, write(4, 'append', 'c'), read('bob'));
    expect(s.outputs('bob')).toEqual([hasRule ? 'abc' : 'ac']);
  });

  it('3C step 2: a snapshot replaces the store', async () => {
    const edit = server(
      'data as Replicated',
      '{ ...data, store: [...data.store, ...s.replicated.store] }',
    );
    const [leader, s] = [await start(edit), await start(edit)];
    for (const one of [leader, s]) one.apply(1, write(3, 'put', 'b', 'y'));
    for (const number of [4, 5, 6]) leader.apply(1, write(number, 'delete', '', 'y'));
    s.restore(6, leader.snapshot());
    s.apply(1, read('bob', 'y'));
    expect(s.outputs('bob').includes('b')).toBe(!hasRule);
  });

  it.each([
    [
      sessions(
        'const session = lookup(r.sessions, client)',
        'const session = lookup(r.sessions, client) ?? { id: 1 }',
      ),
      [],
    ],
    [sessions('session?.id !== sessionId', '!session'), [register('ada')]],
  ])('3C step 4: a write needs the session that it names (%#)', async (edit, copies) => {
    const s = await start(edit);
    s.env.limits.sessions = 1;
    s.apply(1, register('bob'), ...copies, write(2, 'append', 'a'), read('eve'));
    expect(s.outputs('eve')).toEqual([hasRule ? 'a' : 'aa']);
  });

  it('3C step 4: a client takes an id only once', async () => {
    const s = await start(editsOf('service/client.ts')('if (s.sessionId !== null)', 'if (false)'));
    s.env.limits.sessions = 1;
    s.apply(1, register('bob'), register('ada'));
    const env = { ...s.env, id: 'ada' };
    let step = s.client.call(
      s.client.start(env).state,
      { type: 'append', key: 'x', value: 'a' },
      env,
    );
    for (const body of s.sentTo('ada').filter(({ type }) => type === 'registered'))
      step = s.client.receive(step.state, { from: 's1', to: 'ada', body }, env);
    const retry = s.client.timeout(step.state, env).effects.find((one) => one.type === 'send');
    s.apply(1, retry?.packet.body ?? null, read('eve'));
    expect(s.outputs('eve')).toEqual([hasRule ? 'a' : 'aa']);
  });

  it('3C step 4: a repeated registration keeps the session', async () => {
    const s = await start(sessions('known !== undefined', 'false'));
    s.apply(1, register('ada'), write(3, 'put', 'b'));
    expect(s.sentTo('ada').at(-1)).toMatchObject({ type: hasRule ? 'done' : 'expired' });
  });

  it('3C step 5: the least recently used session goes', async () => {
    const s = await start(
      sessions('pair[1].usedAt < oldest[1].usedAt', 'pair[1].id < oldest[1].id'),
    );
    s.apply(1, register('bob'), write(3, 'put', 'b'), register('eve'), write(4, 'put', 'c'));
    expect(s.sentTo('ada').at(-1)).toMatchObject({ type: hasRule ? 'done' : 'expired' });
  });

  const stale = hasRule ? [] : ['a'];

  it('3D step 1: a leader asks first', async () => {
    const s = await start(reads('!isConfirmed || ', ''));
    s.get('bob');
    expect(s.outputs('bob')).toEqual(stale);
  });

  it('3D step 2: a read brings an entry of the term', async () => {
    const s = await start(editsOf('service/batches.ts')(' || needsEntry(s, env)', ''));
    s.env.raft.currentTerm = 2;
    s.get('bob');
    expect(s.effects.some(({ type }) => type === 'propose')).toBe(hasRule);
  });

  it('3D step 2: a retry repeats the questions', async () => {
    const s = await start(reads('isRetry ?', 'false ?'));
    s.get('bob');
    s.get('bob');
    expect(s.sentTo('s2')).toHaveLength(hasRule ? 2 : 1);
  });

  it('3D step 3: a server counts once', async () => {
    const s = await start(reads(' || round.confirmedBy.includes(from)', ''), 5);
    s.get('bob');
    s.confirm('s2');
    s.confirm('s2');
    expect(s.outputs('bob')).toEqual(stale);
  });

  it('3D step 3: a server of a later term does not confirm', async () => {
    const s = await start(reads('env.raft.currentTerm > term', 'false'));
    s.env.raft.currentTerm = 2;
    s.receive('s2', { type: 'probe', term: 1, round: 1 });
    expect(s.sentTo('s2')).toHaveLength(hasRule ? 0 : 1);
  });

  it.each([
    reads('effects = round.reads', 'effects = [...round.reads, ...s.nextReads]'),
    reads(' && confirm.round === round.number', ''),
  ])('3D step 4: a confirmation counts only for earlier reads (%#)', async (edit) => {
    const s = await start(edit);
    s.get('eve');
    s.get('bob');
    s.confirm('s2');
    s.confirm('s2');
    expect([s.outputs('eve'), s.outputs('bob')]).toEqual([['a'], stale]);
  });

  it('3D step 5: the store reaches the read index', async () => {
    const s = await start(reads(' || !hasCaughtUp', ''));
    s.env.raft.commitIndex = 3;
    s.get('bob');
    s.confirm('s2');
    s.apply(1, write(3, 'put', 'b'));
    expect(s.outputs('bob')).toEqual([hasRule ? 'b' : 'a']);
  });

  it('3D step 5: a new leader first applies an entry of its term', async () => {
    const s = await start(reads(' && !needsEntry(s, env)', ''));
    s.env.raft.currentTerm = 2;
    s.get('bob');
    s.confirm('s3', 2);
    s.env.raft.commitIndex = 4;
    s.apply(1, write(3, 'put', 'b'));
    s.apply(2);
    s.confirm('s3', 2);
    expect(s.outputs('bob')).toEqual([hasRule ? 'b' : 'a']);
  });

  it('3D step 6: a confirmation names its term', async () => {
    const s = await start(reads('confirm.term === round?.term', 'round !== null'));
    s.env.raft.currentTerm = 2;
    s.apply(2);
    s.get('bob');
    s.confirm('s2', 1);
    expect(s.outputs('bob')).toEqual(stale);
  });
});
