/** Words and drawings for the state of a server, which both kinds of question use. */
import type {
  Effect,
  LogEntry,
  Message,
  PersistentState,
  ServerState,
  Step,
  TimerName,
} from '../../../skeleton/contract/index.ts';
import type { DrawnLog } from '../../grade/questions/sheet.ts';
import { firstIndex, type Log } from '../../trace/log.ts';

/** `s1`, `s1 and s2`, `s1, s2 and s3` */
export function listed(items: readonly (string | number)[]): string {
  if (items.length <= 1) return items.join('');
  return `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}

/** `a leader in term 3` */
export function describeRole({ role, currentTerm }: ServerState): string {
  return `${role === 'leader' ? 'the' : 'a'} ${role} in term ${currentTerm}`;
}

/** ``term 3 and `votedFor` s2`` */
export function describeVote({ currentTerm, votedFor }: PersistentState): string {
  return `\`currentTerm\` ${currentTerm} and \`votedFor\` ${votedFor}`;
}

/** `a snapshot up to index 2, and the entries 3 and 4 with the terms 1 and 2` */
export function describeLog(held: Log): string {
  const { snapshot, log } = held;
  const entries = describeEntries(firstIndex(held), log);
  if (snapshot === null) return entries;
  return `a snapshot up to index ${snapshot.lastIncludedIndex}, and ${entries} after it`;
}

function describeEntries(first: number, entries: readonly LogEntry[]): string {
  const terms = entries.map(({ term }) => term);
  const last = first + entries.length - 1;
  if (entries.length === 0) return 'no entries';
  if (entries.length === 1) return `entry ${first} (term ${terms[0]})`;
  const indexes = `${first} ${entries.length === 2 ? 'and' : 'to'} ${last}`;
  const hasOneTerm = terms.every((term) => term === terms[0]);
  return `entries ${indexes} (${hasOneTerm ? `term ${terms[0]}` : `terms ${terms.join(', ')}`})`;
}

/** The command of an entry. The scripts use only short strings. */
export function commandOf({ payload }: LogEntry): string {
  if (payload.kind !== 'command') return payload.kind === 'noop' ? 'no-op' : 'config';
  return typeof payload.command === 'string' ? payload.command : '?';
}

/** @param showsCommands - False if only the terms matter. */
export function drawLog(label: string, held: Log, showsCommands = false): DrawnLog {
  const { snapshot, log } = held;
  return {
    label,
    snapshot: snapshot && { index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm },
    entries: log.map((entry, at) => ({
      index: firstIndex(held) + at,
      term: entry.term,
      command: showsCommands ? commandOf(entry) : '',
    })),
  };
}

/** The first message of a type that a step sends. */
export function sentIn<Type extends Message['type']>(
  { effects }: Pick<Step, 'effects'>,
  type: Type,
): Extract<Message, { type: Type }> | undefined {
  return effects
    .flatMap((effect) => (effect.type === 'send' ? [effect.message] : []))
    .find((message): message is Extract<Message, { type: Type }> => message.type === type);
}

/** True if a step leaves a timer newly set. */
export function setsTimer({ effects }: Pick<Step, 'effects'>, timer: TimerName): boolean {
  const isOfTimer = (effect: Effect): boolean => 'timer' in effect && effect.timer === timer;
  return effects.findLast(isOfTimer)?.type === 'setTimer';
}
