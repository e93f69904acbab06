/**
 * Turns a bundle of `kv.ts` into services and clients. `load.ts` describes the protection.
 *
 * A "membrane" wraps each handler, so that only frozen data goes in and only copies come out. The states of a service
 * have no fixed fields, so its membrane is simpler than a Raft's: it freezes all arguments, and copies the whole
 * result. A part that a handler has not changed is already a copy, and costs nothing.
 */
import type { Client, Service } from '../../../skeleton/contract/service.ts';
import { SERVICE_FILE } from '../../run/lab.ts';
import type { Bundle } from '../compile/bundle.ts';
import type { Guarded } from '../compile/instrument.ts';
import { measurerOf } from '../compile/top-level.ts';
import { Copier, frozen } from './copy/copy-out.ts';
import { exportedHandlers, type WantedExport } from './handlers.ts';
import { type LoadedCode, type LoadOptions, loadWith } from './load.ts';

/** The exports of `kv.ts`. */
export interface ServiceHandlers {
  readonly service: Service;
  readonly client: Client;
}

export type LoadedService = LoadedCode<ServiceHandlers>;

const SERVICE: WantedExport = {
  file: SERVICE_FILE,
  name: 'service',
  type: 'Service',
  required: ['start', 'receive', 'proposed', 'apply', 'restore'] satisfies (keyof Service)[],
  optional: ['statusChanged', 'timeout'] satisfies (keyof Service)[],
};

const CLIENT: WantedExport = {
  file: SERVICE_FILE,
  name: 'client',
  type: 'Client',
  required: ['start', 'call', 'receive', 'timeout'] satisfies (keyof Client)[],
  optional: [],
};

const copier = new Copier({ takesAnyName: true });

const { apply } = Reflect;

/**
 * Compiles a bundle, and runs it once as a test.
 *
 * @throws SubmissionError if the code does not compile, throws an exception, or exports no valid `service` and `client`.
 */
export function loadService(bundle: Bundle, options: LoadOptions = {}): LoadedService {
  return loadWith(bundle, options, (guarded, isCopied) => {
    const handlersOf = (wanted: WantedExport): object => {
      const handlers = exportedHandlers(guarded.exports, wanted);
      return isCopied ? behindMembrane(handlers, wanted, guarded) : handlers;
    };
    return {
      service: handlersOf(SERVICE) as Service,
      client: handlersOf(CLIENT) as Client,
      globalSizes: measurerOf(guarded.moduleVariables ?? (() => ({}))),
    };
  });
}

function behindMembrane(handlers: object, wanted: WantedExport, { ticks }: Guarded): object {
  const wrapped: Record<string, (...inputs: unknown[]) => unknown> = {};
  for (const name of [...wanted.required, ...wanted.optional]) {
    const handler: unknown = Reflect.get(handlers, name);
    if (typeof handler !== 'function') continue;
    wrapped[name] = (...inputs) => {
      inputs.forEach(frozen);
      return copier.copyData(apply(handler, handlers, inputs), ticks);
    };
  }
  return wrapped;
}
