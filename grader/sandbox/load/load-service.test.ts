import { describe, expect, it } from 'vitest';
import type { ServiceEnvironment } from '../../../skeleton/contract/service.ts';
import { bundle } from '../compile/bundle.ts';
import { raftText, serviceText, writeSubmission } from '../submissions.test-helper.ts';
import { type LoadedService, loadService } from './load-service.ts';

const env: ServiceEnvironment = {
  id: '0',
  servers: ['0'],
  random: () => 0,
  limits: { sessions: 8, logEntries: 20 },
  raft: { role: 'leader', currentTerm: 1, leaderId: '0', commitIndex: 0 },
};

async function loaded(text: string): Promise<LoadedService> {
  const folder = await writeSubmission({ 'kv.ts': text, 'raft.ts': 'no code at all' });
  return loadService(await bundle(folder, { main: 'kv.ts' }), { copied: true });
}

/** Starts a service, and gives it a packet. */
function received({ boot }: LoadedService, body = 'k') {
  const { service } = boot();
  const before = service.start(env).state;
  return { before, ...service.receive(before, { from: 'c', to: '0', body }, env) };
}

describe('kv.ts', () => {
  it('does not break raft.ts', async () => {
    const folder = await writeSubmission({ 'kv.ts': 'no code at all', 'raft.ts': raftText() });
    await expect(bundle(folder)).resolves.toMatchObject({ code: expect.any(String) });
    await expect(bundle(folder, { main: 'kv.ts' })).rejects.toThrow(/^kv\.ts:1: /);
  });

  it.each([
    ['export const service = {};', '`service` in kv.ts lacks handlers: start, receive,'],
    [serviceText().replace('export const client', 'const client'), 'but it exports `service`.'],
    [serviceText('return { state, effects: [Date.now()] };'), '`Date` is not allowed'],
  ])('is refused with a reason: %#', async (text, reason) => {
    await expect(loaded(text)).rejects.toThrow(reason);
  });

  it('keeps the unchanged parts of a state, and freezes the others', async () => {
    const text = serviceText('return { state: { ...state, seen: [packet.body] }, effects: [] };');
    const { before, state } = received(await loaded(text));
    expect(state.replicated).toBe(before.replicated);
    expect(Object.isFrozen(Reflect.get(state, 'seen'))).toBe(true);
  });

  it('may use __proto__ as a key', async () => {
    const step = '{ state: { ...state, replicated: { [packet.body]: [1] } }, effects: [] }';
    const { state } = received(await loaded(serviceText(`return ${step};`)), '__proto__');
    expect(JSON.stringify(state.replicated)).toBe('{"__proto__":[1]}');
  });

  it.each([
    ['state.replicated.k = 1;', { kind: 'mutation', where: 'kv.ts:4' }],
    ['for (;;);', { kind: 'endless-loop' }],
    ['return { state: new Map(), effects: [] };', { kind: 'bad-return' }],
  ])('is stopped at %s', async (body, explanation) => {
    const subject = await loaded(serviceText(body));
    const thrown = await (async () => received(subject))().catch((error: unknown) => error);
    expect(subject.explain(thrown)).toMatchObject(explanation);
  });
});
