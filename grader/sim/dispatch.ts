/** Calls the handler for an input, and checks nothing. */
import type {
  Environment,
  PersistentState,
  Raft,
  ServerState,
  Step,
} from '../../skeleton/contract/index.ts';
import type { Input } from '../trace/event.ts';
import { handlerOfMessage } from '../trace/handler.ts';

/** `before` is `null` only at a restart, and only a restart reads `disk`. */
export function dispatch(
  raft: Raft,
  input: Input,
  before: ServerState | null,
  disk: PersistentState | null,
  env: Environment,
): Step {
  const state = before as ServerState;
  switch (input.type) {
    case 'restart':
      return raft.restart(disk, env);
    case 'electionTimeout':
      return raft.electionTimeout(state, env);
    case 'heartbeatTimeout':
      return raft.heartbeatTimeout(state, env);
    case 'clientRequest':
      return raft.clientRequest(state, input.command, env);
    case 'takeSnapshot':
      return raft.takeSnapshot(state, input.index, input.data, env);
    case 'changeServers':
      return raft.changeServers(state, input.servers, env);
    case 'deliver':
      return deliver(raft, input, state, env);
    default:
      return unreachable(input);
  }
}

function deliver(
  raft: Raft,
  { message }: Extract<Input, { type: 'deliver' }>,
  state: ServerState,
  env: Environment,
): Step {
  switch (message.type) {
    case 'RequestVoteRequest':
      return raft.handleRequestVoteRequest(state, message, env);
    case 'RequestVoteResponse':
      return raft.handleRequestVoteResponse(state, message, env);
    case 'AppendEntriesRequest':
      return raft.handleAppendEntriesRequest(state, message, env);
    case 'AppendEntriesResponse':
      return raft.handleAppendEntriesResponse(state, message, env);
    case 'InstallSnapshotRequest':
      return raft.handleInstallSnapshotRequest(state, message, env);
    case 'InstallSnapshotResponse':
      return raft.handleInstallSnapshotResponse(state, message, env);
    case 'Custom':
      if (raft.handleCustom === undefined) throw new Error(`no ${handlerOfMessage(message.type)}`);
      return raft.handleCustom(state, message, env);
    default:
      return unreachable(message);
  }
}

function unreachable(value: never): never {
  throw new Error(`no handler for ${JSON.stringify(value)}`);
}
