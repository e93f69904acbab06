/** Checks what a submission exports. */
import type { Raft } from '../../skeleton/contract/index.ts';
import { SubmissionError } from '../run/submission-error.ts';

/** The required handlers. The type makes the compiler complain if the contract gets another one. */
const REQUIRED: Readonly<Record<keyof Omit<Raft, 'handleCustom'>, true>> = {
  restart: true,
  electionTimeout: true,
  heartbeatTimeout: true,
  handleRequestVoteRequest: true,
  handleRequestVoteResponse: true,
  handleAppendEntriesRequest: true,
  handleAppendEntriesResponse: true,
  clientRequest: true,
  handleInstallSnapshotRequest: true,
  handleInstallSnapshotResponse: true,
  takeSnapshot: true,
  changeServers: true,
};

/**
 * Returns the exported Raft, without calling it.
 *
 * @throws {@link SubmissionError} if there is none, or if it lacks a handler.
 */
export function checkedRaft(exported: unknown): Raft {
  const names = Object.keys(isObject(exported) ? exported : {});
  if (!isObject(exported) || !names.includes('raft')) {
    const others = names.length === 0 ? 'nothing' : names.map((name) => `\`${name}\``).join(', ');
    throw new SubmissionError(
      `raft.ts must have \`export const raft: Raft = { ... }\`, but it exports ${others}.`,
    );
  }
  const raft: unknown = Reflect.get(exported, 'raft');
  if (!isObject(raft)) {
    const kind = raft === null ? 'null' : typeof raft;
    throw new SubmissionError(
      `\`raft\` in raft.ts must be an object with the handlers, but it is ${kind}.`,
    );
  }
  checkHandlers(raft);
  return raft;
}

function checkHandlers(raft: object): asserts raft is Raft {
  const handlers = Object.keys(REQUIRED).map((name) => ({ name, value: Reflect.get(raft, name) }));
  const missing = handlers.filter(({ value }) => typeof value !== 'function');
  if (missing.length > 0) {
    const list = missing.map(({ name }) => name).join(', ');
    throw new SubmissionError(
      `\`raft\` in raft.ts lacks ${missing.length === 1 ? 'a handler' : 'handlers'}: ${list}. ` +
        'Copy the stubs from the skeleton for handlers of later labs.',
    );
  }
  const custom: unknown = Reflect.get(raft, 'handleCustom');
  if (custom !== undefined && typeof custom !== 'function') {
    throw new SubmissionError('`raft.handleCustom` in raft.ts must be a function, or left out.');
  }
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
