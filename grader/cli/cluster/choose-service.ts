/** Decides whether real servers run the submission's `kv.ts` or the kit's service. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ServiceEnvironment } from '../../../skeleton/contract/service.ts';
import { folderAround } from '../../grade/code.ts';
import { bundle } from '../../grade/sandbox/bundle.ts';
import { quietly } from '../../grade/worker/console.ts';
import { SERVICE_FILE } from '../../run/lab.ts';
import type { ServiceSubject } from '../../service/subject.ts';
import type { ChosenService, ReadMode } from '../../student/cluster/service-choice.ts';
import { loadChoice } from './load-choice.ts';

/** A service, and a sentence that tells the user which one it is. */
export interface AnnouncedService {
  readonly service: ChosenService;
  readonly announcement: string;
}

/**
 * @param reads - The value of `--reads`, which selects the kit's service.
 * @throws SubmissionError if `kv.ts` cannot be loaded.
 */
export async function chooseService(raft: string, reads?: ReadMode): Promise<AnnouncedService> {
  const folder = folderAround(raft);
  const file = join(folder, SERVICE_FILE);
  if (reads === undefined && existsSync(file)) {
    const code = await bundle(folder, { main: SERVICE_FILE });
    const service = quietly(() => loadChoice({ kind: 'own', code }));
    if (quietly(() => isWritten(service.subject))) {
      return { service, announcement: `The store is your service: ${file}.` };
    }
  }
  const reason =
    reads === undefined ? `until you have written ${file} (lab 3)` : `with --reads ${reads}`;
  const service = loadChoice({ kind: 'kit', reads: reads ?? 'log' });
  return { service, announcement: `The store is the kit's service, ${reason}.` };
}

/** False if the first request of a client reaches a stub of the skeleton. Other errors show in the cluster. */
function isWritten(subject: ServiceSubject): boolean {
  const { service, client } = subject.boot('c1');
  const env: ServiceEnvironment = {
    id: 's1',
    servers: ['s1'],
    random: () => 0,
    limits: { sessions: 1, logEntries: 1 },
    raft: { role: 'leader', currentTerm: 1, leaderId: 's1', commitIndex: 0 },
  };
  const clientEnv = { ...env, id: 'c1' };
  try {
    const { state } = service.start(env);
    const started = client.start(clientEnv);
    const called = client.call(started.state, { type: 'put', key: 'x', value: '1' }, clientEnv);
    for (const effect of [...started.effects, ...called.effects]) {
      if (effect.type === 'send') service.receive(state, effect.packet, env);
    }
    return true;
  } catch (thrown) {
    return subject.explain(thrown).kind !== 'not-written';
  }
}
