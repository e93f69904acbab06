/** Loads the service of a real cluster, in its parent process and in each server. */
import { keyCount, kvClient, kvService, kvServiceWithLogReads } from '../../../labs/kv.ts';
import type { Service, ServiceEnvironment } from '../../../skeleton/contract/service.ts';
import type { ChosenService, ReadMode, ServiceChoice } from '../../real-cluster/service-choice.ts';
import type { ServiceSubject } from '../../service/subject.ts';
import { loadAnyService } from '../../worker/load-any-service.ts';

/** @throws SubmissionError if the submission's service cannot be loaded. */
export function loadChoice(choice: ServiceChoice): ChosenService {
  // With `forgets`, a WebAssembly module keeps no history of its calls. A real server never returns to an old state.
  const subject =
    choice.kind === 'own'
      ? loadAnyService(choice.code, { forgets: true })
      : kitService(choice.reads);
  return { choice, subject, keyCount };
}

function kitService(reads: ReadMode): ServiceSubject {
  const services: Readonly<Record<ReadMode, Service>> = {
    log: kvServiceWithLogReads,
    majority: kvService,
    memory: believingItselfAlone(kvService),
  };
  const service = services[reads];
  return {
    boot: () => ({ service, client: kvClient, beginCall: () => 0, endCall() {} }),
    explain(thrown) {
      throw thrown; // This is a bug in the kit, and no verdict.
    },
  };
}

/** The deliberate bug of `--reads memory`: the service knows no other server, so it is its own majority. */
function believingItselfAlone(service: Service): Service {
  const alone = (env: ServiceEnvironment): ServiceEnvironment => ({ ...env, servers: [env.id] });
  return {
    ...service,
    receive: (state, packet, env) => service.receive(state, packet, alone(env)),
    apply: (state, index, entry, env) => service.apply(state, index, entry, alone(env)),
  };
}
