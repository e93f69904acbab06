/** Shows the state and the input of a step, as the first part of a question. */
import type { Message, ServerId, ServerState } from '../../../../skeleton/contract/index.ts';
import { shortened } from '../../../base/text/shortened.ts';
import type { DrawnLog, SheetPart } from '../../../grade/questions/sheet.ts';
import type { Input } from '../../../trace/event.ts';
import { lastIndex } from '../../../trace/log.ts';
import { describeRole, drawLog } from '../words.ts';
import type { ShownField } from './spot.ts';

export interface SpotSituation {
  readonly server: ServerId;
  readonly clusterSize: number;
  readonly before: ServerState;
  readonly input: Input;
}

const CONTRACT_FIELDS: readonly string[] = [
  'currentTerm',
  'votedFor',
  'log',
  'snapshot',
  'role',
  'leaderId',
  'commitIndex',
  'lastApplied',
  'votesGranted',
  'nextIndex',
  'matchIndex',
] satisfies (keyof ServerState)[];

/** The limits on the fields that the student has added to the state. */
const OWN_FIELDS_MAX = 6;
const OWN_FIELD_LENGTH = 60;

export function showSituation(
  { server, clusterSize, before, input }: SpotSituation,
  shown: readonly ShownField[],
): readonly SheetPart[] {
  const showsLog = shown.includes('log');
  const isEmpty = lastIndex(before) === 0;
  const fields = [
    ...shown.flatMap((name) => (name === 'log' ? [] : [showField(name, before, server)])),
    ...ownFieldsOf(before),
  ];
  const logs = [
    ...(showsLog && !isEmpty ? [drawLog(`log of ${server}`, before)] : []),
    ...(input.type === 'deliver' ? drawMessage(input.message) : []),
  ];
  const emptyLog = showsLog && isEmpty ? ' Its log is empty.' : '';
  const title = `${server} is ${describeRole(before)}, in a cluster of ${clusterSize} servers.${emptyLog}`;
  return [
    { kind: 'fields', title, fields },
    showInput(input),
    ...(logs.length > 0 ? [{ kind: 'logs', logs } as const] : []),
  ];
}

function showField(name: Exclude<ShownField, 'log'>, state: ServerState, id: ServerId): string {
  if (name === 'votesGranted') return `${name}: [${state[name].join(', ')}]`;
  if (name !== 'nextIndex' && name !== 'matchIndex') return `${name}: ${state[name]}`;
  const ofPeers = Object.entries(state[name]).filter(([peer]) => peer !== id);
  return `${name}: { ${ofPeers.map(([peer, index]) => `${peer}: ${index}`).join(', ')} }`;
}

/** The student's code may decide by any of these. */
function ownFieldsOf(state: ServerState): readonly string[] {
  return Object.entries(state)
    .filter(([name]) => !CONTRACT_FIELDS.includes(name))
    .slice(0, OWN_FIELDS_MAX)
    .map(([name, value]) => shortened(`${name}: ${JSON.stringify(value)}`, OWN_FIELD_LENGTH));
}

function showInput(input: Input): SheetPart {
  switch (input.type) {
    case 'deliver': {
      const { type, from } = input.message;
      const title = `It gets this ${type} from ${from}:`;
      return { kind: 'fields', title, fields: fieldsOf(input.message) };
    }
    case 'takeSnapshot':
      return {
        kind: 'text',
        text: `Its state machine calls \`takeSnapshot\` with index ${input.index}.`,
      };
    case 'electionTimeout':
      return { kind: 'text', text: 'Its election timer fires.' };
    case 'heartbeatTimeout':
      return { kind: 'text', text: 'Its heartbeat timer fires.' };
    case 'restart':
      return {
        kind: 'text',
        text: 'It has carried out all effects so far. Now it crashes, and restarts.',
      };
    default:
      throw new Error(`no spot ends with ${input.type}`);
  }
}

function fieldsOf(message: Message): readonly string[] {
  const { type: _, from: __, to: ___, ...fields } = message;
  return Object.entries(fields).flatMap(([name, value]) => {
    if (name === 'entries' && 'entries' in message)
      return [`entries: ${message.entries.length === 0 ? 'none' : 'see below'}`];
    if (!('snapshot' in message) || name !== 'snapshot') return [`${name}: ${value}`];
    const { lastIncludedIndex, lastIncludedTerm } = message.snapshot;
    return [`lastIncludedIndex: ${lastIncludedIndex}`, `lastIncludedTerm: ${lastIncludedTerm}`];
  });
}

/** Draws the entries or the snapshot of a request, at their indexes. */
function drawMessage(message: Message): readonly DrawnLog[] {
  const label = 'the request';
  if (message.type === 'InstallSnapshotRequest')
    return [drawLog(label, { snapshot: message.snapshot, log: [] })];
  if (message.type !== 'AppendEntriesRequest' || message.entries.length === 0) return [];
  const entries = message.entries.map(({ term }, at) => ({
    index: message.prevLogIndex + 1 + at,
    term,
    command: '',
  }));
  return [{ label, snapshot: null, entries }];
}
