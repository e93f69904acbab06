/** Generates questions about the logs of five servers. Random moves make the logs, and `log-facts.ts` has the answers. */
import { Stream } from '../../../sim/random.ts';
import { legalMoves, makeMove, type PuzzleMove } from '../model/moves.ts';
import { startPosition } from '../model/position.ts';
import {
  lastTerm,
  PAPER_RULES,
  type PuzzleServer,
  startsWith,
  type TermLog,
} from '../model/rules.ts';
import { serverName, serverNames } from '../words.ts';
import { findRun, type LogRunStep } from './find-run.ts';
import {
  canWin,
  findContradiction,
  findVoters,
  findWinnersWithout,
  isCertainlySafe,
} from './log-facts.ts';

export interface LogQuestion {
  readonly logs: readonly TermLog[];
  readonly text: string;
  readonly isYes: boolean;
  readonly reason: string;
  /** A run that leads to the logs, if the reason refers to it. */
  readonly run?: readonly LogRunStep[];
}

export interface QuestionKind {
  readonly id: string;
  readonly title: string;
  /** Returns `null` if the logs give no good question. */
  ask(logs: readonly TermLog[], random: Stream): LogQuestion | null;
}

const SETUP = { serverCount: 5, rules: PAPER_RULES };
const ENTRIES_MAX = 5;
const TERM_MAX = 7;
const MOVES_MAX = 80;
/** The answers of four consecutive questions, before they are shuffled. */
const MIXED_ANSWERS = [true, true, false, false];
const RESTARTED = 'All servers have just restarted, and no message is on its way.';

export const QUESTION_KINDS: readonly QuestionKind[] = [
  { id: 'can-win', title: 'Can it win?', ask: askCanWin },
  { id: 'can-be-lost', title: 'Can it be lost?', ask: askCanBeLost },
  { id: 'can-occur', title: 'Can these logs occur?', ask: askCanOccur },
];

/** Returns the question of a kind for a seed, which counts from 1. Links name the seed, so a question must not change. */
export function generateQuestion(kind: QuestionKind, seed: number): LogQuestion {
  const round = Math.floor((seed - 1) / MIXED_ANSWERS.length);
  const answers = new Stream(`${round}`, `answers of ${kind.id}`).shuffle(MIXED_ANSWERS);
  const wantsYes = answers[(seed - 1) % MIXED_ANSWERS.length];
  const random = new Stream(`${seed}`, kind.id);
  for (;;) {
    const logs = walkRandomly(random);
    const question = isWorthAsking(logs) ? kind.ask(logs, random) : null;
    if (question !== null && question.isYes === wantsYes) return question;
  }
}

function askCanWin(logs: readonly TermLog[], random: Stream): LogQuestion {
  const server = random.int(0, logs.length - 1);
  return {
    logs,
    text: `${RESTARTED} Can ${serverName(server)} win the next election?`,
    isYes: canWin(logs, server),
    reason: `${describeVotes(logs, server)} ${explainDenials(logs, server)} (§5.4.1).`,
  };
}

function describeVotes(logs: readonly TermLog[], server: number): string {
  const voters = findVoters(logs, server);
  return `${serverName(server)} can get ${voters.length} of ${logs.length} votes: from ${serverNames(voters)}.`;
}

/** Says which logs are more up-to-date than that of a candidate, and why. The sentence has no full stop. */
function explainDenials(logs: readonly TermLog[], server: number): string {
  const voters = findVoters(logs, server);
  const deniers = [...logs.keys()].filter((id) => !voters.includes(id));
  if (deniers.length === 0) return 'No other log is more up-to-date';
  const term = lastTerm(logs[server] ?? []);
  const byReason = Map.groupBy(deniers, (id) =>
    lastTerm(logs[id] ?? []) > term
      ? 'a last entry of a later term'
      : 'a longer log with the same last term',
  );
  const clauses = [...byReason].map(
    ([reason, ids]) => `${serverNames(ids)} ${ids.length === 1 ? 'has' : 'have'} ${reason}`,
  );
  return `Its last entry is of term ${term}. It gets no other vote, because ${clauses.join(', and ')}`;
}

function askCanBeLost(logs: readonly TermLog[], random: Stream): LogQuestion | null {
  const entries = logs.flatMap((log) => log.map((term, place) => ({ index: place + 1, term })));
  const { index, term } = random.pick(entries);
  const winners = findWinnersWithout(logs, { index, term });
  const isYes = winners.length > 0;
  if (!isYes && !isCertainlySafe(logs, { index, term })) return null;
  return {
    logs,
    text: `${RESTARTED} Can the entry of term ${term} at index ${index} still be lost?`,
    isYes,
    reason: isYes
      ? `${serverNames(winners)} can win the next election without the entry, and then replace it in all logs (§5.4.2). ${winners.map((id) => describeVotes(logs, id)).join(' ')}`
      : `${serverNames([...logs.keys()].filter((id) => canWin(logs, id)))} can win the next election, and no other server. Every such winner has the entry, and a leader never deletes its own entries (§5.4).`,
  };
}

/** A "yes" has a run that leads to the logs. A "no" has logs with one changed term, and a contradiction in them. */
function askCanOccur(logs: readonly TermLog[], random: Stream): LogQuestion | null {
  const text = 'Can the servers of a correct Raft have these logs at the same time?';
  if (random.chance(0.5)) {
    const run = findRun(logs);
    return run && { logs, text, isYes: true, reason: 'The run below leads to these logs.', run };
  }
  const server = random.int(0, logs.length - 1);
  const log = logs[server] ?? [];
  if (log.length === 0) return null;
  const changedLog = log.with(random.int(0, log.length - 1), random.pick(logs.flat()));
  const changedLogs = logs.with(server, changedLog);
  const reason = findContradiction(changedLogs);
  return reason === null ? null : { logs: changedLogs, text, isYes: false, reason };
}

/** Makes random moves until the logs are worth a question, or up to a limit. */
function walkRandomly(random: Stream): readonly TermLog[] {
  const isWithinLimits = ({ currentTerm, log }: PuzzleServer): boolean =>
    currentTerm <= TERM_MAX && log.length <= ENTRIES_MAX;
  let position = startPosition(SETUP);
  let logs = position.servers.map(({ log }) => log);
  for (let tries = 0; tries < MOVES_MAX && !isWorthAsking(logs); tries += 1) {
    const move = pickMove(legalMoves(position, SETUP), random);
    const next = makeMove(position, move, PAPER_RULES);
    if (!next.servers.every(isWithinLimits)) continue;
    position = next;
    logs = next.servers.map(({ log }) => log);
  }
  return logs;
}

/** Prefers the other moves to timeouts and restarts. Otherwise few leaders would last until their first commit. */
export function pickMove(moves: readonly PuzzleMove[], random: Stream): PuzzleMove {
  const productive = moves.filter(({ does }) => does !== 'timeOut' && does !== 'restart');
  return random.pick(productive.length > 0 && random.chance(0.7) ? productive : moves);
}

/** True if the logs have entries of three terms, two logs conflict, and none is empty. */
function isWorthAsking(logs: readonly TermLog[]): boolean {
  const hasThreeTerms = new Set(logs.flat()).size >= 3;
  const hasConflict = logs.some((a) => logs.some((b) => !startsWith(a, b) && !startsWith(b, a)));
  return hasThreeTerms && hasConflict && logs.every((log) => log.length > 0);
}
