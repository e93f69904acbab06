/** Explains why the rule of the paper stops the very run with which the reader has solved a puzzle. */
import { describeEffects, listEffects, nameChoice } from './effects.ts';
import {
  findViolation,
  type PuzzlePosition,
  type PuzzleSetup,
  type PuzzleViolation,
  serverIn,
} from './model/position.ts';
import { countCommonEntries, PAPER_RULES, startsWith, termAt } from './model/rules.ts';
import { differsFromPaper, isViolating, type PuzzleTurn, playMoves } from './model/turns.ts';
import { describeMove, serverName } from './words.ts';

export interface RunLesson {
  /** The number of the decisive move, from 1: the last one at which the paper's rule would have saved the run. */
  readonly moveNumber: number;
  readonly move: string;
  /** The effects of that move with the changed rule, and with the paper's. */
  readonly here: string;
  readonly inRaft: string;
  /** How the rest of the run ends with the paper's rule. It is empty if the decisive move is the last. */
  readonly ending: string;
}

/** @param turns - They end in a violation. */
export function explainRun(turns: readonly PuzzleTurn[], setup: PuzzleSetup): RunLesson {
  // The rule can also make a difference that does no harm, such as in a needless restart. So search from the end.
  for (const [at, turn] of [...turns.entries()].reverse()) {
    if (!differsFromPaper(turn)) continue;
    const moves = turns.slice(at).map(({ move }) => move);
    const inRaft = playMoves(turn.before, moves, { ...setup, rules: PAPER_RULES });
    const [first] = inRaft;
    if (first === undefined || inRaft.some(isViolating)) continue;
    return {
      moveNumber: at + 1,
      move: describeMove(turn.before, turn.move),
      here: describeEffects(turn, setup.rules),
      inRaft: [...listEffects(first, PAPER_RULES), ...listPrevented(first, turn)].join(' '),
      ending: describeEnding(turns, at, inRaft),
    };
  }
  throw new Error('the rules of the paper allow this run');
}

/** Names the changes of a move that the paper's rule prevents. */
function listPrevented(inRaft: PuzzleTurn, here: PuzzleTurn): readonly string[] {
  const sentences: string[] = [];
  for (const kept of inRaft.after.servers) {
    const [was, changed] = [serverIn(here.before, kept.id), serverIn(here.after, kept.id)];
    const name = serverName(kept.id);
    const keepsVote = was.votedFor !== null && kept.votedFor === was.votedFor;
    if (keepsVote && changed.votedFor === null) {
      sentences.push(`${name} keeps its vote for ${nameChoice(kept)}.`);
    }
    if (startsWith(kept.log, was.log) && !startsWith(changed.log, was.log)) {
      sentences.push(`${name} keeps all its entries.`);
    }
  }
  const commits = ({ before, after }: PuzzleTurn): boolean => after.commits !== before.commits;
  if (commits(here) && !commits(inRaft))
    sentences.push('No client is told that its command is done.');
  return sentences;
}

/** @param inRaft - The turns with the paper's rule, from the decisive one at `at` up to the last legal one. */
function describeEnding(
  turns: readonly PuzzleTurn[],
  at: number,
  inRaft: readonly PuzzleTurn[],
): string {
  const playedCount = at + inRaft.length;
  const impossible = turns[playedCount];
  if (impossible !== undefined) {
    return `In Raft, move ${playedCount + 1} is then impossible: “${describeMove(impossible.before, impossible.move)}”.`;
  }
  const last = inRaft.at(-1);
  if (last === undefined || inRaft.length === 1) return '';
  const violation = findViolation(turns.at(-1)?.after ?? last.after);
  const reason = violation === null ? '' : ` ${explainAbsence(violation, last.after)}`;
  return `In Raft, move ${playedCount} then does no harm: ${describeEffects(last, PAPER_RULES)}${reason}`;
}

/** Names the part of a violation that has not happened with the paper's rule. */
function explainAbsence(violation: PuzzleViolation, inRaft: PuzzlePosition): string {
  if (violation.property === 'election-safety') {
    const { term } = violation.first;
    const winner = inRaft.elections.find((one) => one.term === term);
    return winner === undefined
      ? `Nobody wins term ${term}.`
      : `Only ${serverName(winner.leader)} wins term ${term}.`;
  }
  const { commit, election } = violation;
  const index = countCommonEntries(commit.log, election.log) + 1;
  const entry = `entry ${index} (term ${termAt(commit.log, index)})`;
  const upToEntry = commit.log.slice(0, index);
  const isCommitted = inRaft.commits.some(({ log }) => startsWith(log, upToEntry));
  if (!isCommitted) return `No leader has committed ${entry}, so no client relies on it.`;
  const name = serverName(election.leader);
  const won = inRaft.elections.find(
    (one) => one.term === election.term && one.leader === election.leader,
  );
  if (won === undefined) return `${name} does not win term ${election.term}.`;
  return startsWith(won.log, upToEntry)
    ? `${name} has the committed ${entry}.`
    : `No leader has committed ${entry} before term ${election.term}.`;
}
