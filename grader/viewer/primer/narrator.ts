/**
 * Records a primer: a story in which the reader clicks and predicts, such as "Raft in ten minutes".
 *
 * A chapter is a function that takes steps on a cluster, the stage, and gives sentences to a `Narrator`. Each sentence
 * becomes a scene. If the reader has a choice, such as which server to crash, the chapter is played once for each
 * choice. Each of these plays is a branch.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Judged } from '../../run/search/player.ts';
import { traceText } from '../../trace/file.ts';
import type { RingDetail } from '../ring/details.ts';
import type { Spotlight } from '../stories/spotlight.ts';
import {
  type PrimerBranch,
  type PrimerScene,
  type RecordedChapter,
  type RecordedPrimer,
  splitAtDefinitions,
} from './primer.ts';
import { ChapterStage } from './stage.ts';

export interface Primer {
  /** In kebab case. */
  readonly id: string;
  readonly title: string;
  /** The details that the picture has from the start. Others appear when a scene defines their word. */
  readonly shows: readonly RingDetail[];
  readonly chapters: readonly PrimerChapter[];
}

export interface PrimerChapter {
  readonly title: string;
  readonly servers: readonly ServerId[];
  /** The code of the servers, if it is not Raft. */
  readonly code?: Judged;
  /** The details of a chapter that looks ahead, in place of those that have been explained. */
  readonly preview?: readonly RingDetail[];
  /** The reader does not see the steps before the first sentence. */
  play(stage: ChapterStage, narrator: Narrator): void;
}

/** When a sentence defines one of these words, as in `*term*`, the picture begins to show this detail. */
const EXPLAINS: Readonly<Record<string, RingDetail>> = {
  client: 'client',
  log: 'logs',
  committed: 'commits',
  followers: 'roles',
  timer: 'timers',
  term: 'terms',
  disk: 'disks',
};

/** Collects the scenes of one branch. Each sentence appears after the steps that the stage has taken before it. */
export class Narrator {
  readonly scenes: PrimerScene[] = [];
  /**
   * The branches still to be played. Each is a list of clicks that ends with one that this branch did not
   * make.
   */
  readonly forks: (readonly ServerId[])[] = [];
  readonly #stage: ChapterStage;
  readonly #wanted: readonly ServerId[];
  readonly #chosen: ServerId[] = [];
  #shows: readonly RingDetail[];

  /**
   * @param wanted - The targets of the first clicks in this branch. Each later click takes the first of its targets.
   */
  constructor(stage: ChapterStage, shows: readonly RingDetail[], wanted: readonly ServerId[]) {
    this.#stage = stage;
    this.#shows = shows;
    this.#wanted = wanted;
  }

  /**
   * Adds a scene with this sentence.
   *
   * @param during - Takes the steps that the sentence describes. They play while it is on the screen.
   */
  say(text: string, during?: () => void): void {
    const textAt = this.#stage.events.length;
    during?.();
    // The parts with odd indexes stood between asterisks.
    const words = splitAtDefinitions(text).filter((_, at) => at % 2 === 1);
    this.#shows = [...this.#shows, ...words.flatMap((word) => EXPLAINS[word] ?? [])];
    this.scenes.push({ text, textAt, events: this.#stage.events.length, shows: this.#shows });
  }

  /** Keeps the messages that the last sentence is about in the picture. */
  about(about: Spotlight): void {
    this.#amend({ about });
  }

  /** Ends the last scene with a click on one of the targets, and returns that target. */
  click(targets: readonly ServerId[], nameOf: (target: ServerId) => string): ServerId {
    const [first = '', ...others] = targets;
    const wanted = this.#wanted[this.#chosen.length];
    // A click that is not prescribed takes the first target here. Each other target gets a branch of its own.
    if (wanted === undefined) this.forks.push(...others.map((other) => [...this.#chosen, other]));
    const target = wanted ?? first;
    this.#chosen.push(target);
    this.#amend({ move: { target, name: nameOf(target) } });
    return target;
  }

  /**
   * Asks for a prediction.
   *
   * @param answers - Each answer, with the sentence that follows if it comes true.
   * @param decide - Takes steps, and returns the answer that the cluster has given.
   */
  ask(question: string, answers: Readonly<Record<string, string>>, decide: () => string): void {
    this.say(question);
    this.#amend({ answers: Object.keys(answers) });
    const outcome = decide();
    const sentence = answers[outcome];
    if (sentence === undefined) throw new Error(`"${question}" lacks the answer "${outcome}"`);
    this.say(sentence);
    this.#amend({ outcome });
  }

  /** Adds fields to the last scene. */
  #amend(more: Partial<PrimerScene>): void {
    this.scenes.push({ ...(this.scenes.pop() as PrimerScene), ...more });
  }
}

/**
 * Plays all branches of all chapters. A detail that one chapter has explained stays visible in the later ones.
 *
 * @throws Error if the Raft breaks a rule, or does not do what a chapter waits for.
 */
export function recordPrimer({ id, title, shows, chapters }: Primer, raft: Judged): RecordedPrimer {
  let explained = shows;
  const recorded = chapters.map((chapter): RecordedChapter => {
    const branches = branchesOf(chapter, raft, chapter.preview ?? explained);
    // A preview shows details without explaining them, so they do not carry over.
    if (chapter.preview === undefined) explained = branches[0]?.scenes.at(-1)?.shows ?? explained;
    return { title: chapter.title, branches };
  });
  return { id, title, chapters: recorded };
}

function branchesOf(
  { title, servers, code, play }: PrimerChapter,
  raft: Judged,
  shows: readonly RingDetail[],
): readonly PrimerBranch[] {
  const run = { scenario: title, seed: 1, attempt: 1, servers, puppets: [], initial: servers };
  const branchesFrom = (choices: readonly ServerId[]): readonly PrimerBranch[] => {
    const stage = new ChapterStage(run, code ?? raft);
    const narrator = new Narrator(stage, shows, choices);
    play(stage, narrator);
    const trace = traceText({ run, events: stage.events, ended: null });
    return [{ trace, scenes: narrator.scenes }, ...narrator.forks.flatMap(branchesFrom)];
  };
  return branchesFrom([]);
}
