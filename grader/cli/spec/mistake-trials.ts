/**
 * Runs the work of `raft-lab spec mistakes` in one process per core. A process gets two kinds of order:
 *
 * - A check runs a model with one mistake in it.
 * - A probe runs the correct model, and notes which mistakes would change a value on the way. Only those need a check.
 *
 * `formal/tla/mistakes/trial.ts` does the work itself.
 */
import { tlaParser } from '../../formal/tla/load.ts';
import type { SpecMistake } from '../../formal/tla/mistakes/mistakes.ts';
import type { MistakeTrials } from '../../formal/tla/mistakes/outcomes.ts';
import {
  MistakeChecker,
  type MistakeGroup,
  type ModelVerdict,
  type ProbeResult,
} from '../../formal/tla/mistakes/trial.ts';
import { serveTasks, type TaskProcess } from '../../sandbox/process/task-process.ts';
import { WorkQueue } from '../../sandbox/process/work-queue.ts';
import { checkerProcess, nullIfOutOfMemory } from './checker-process.ts';

interface TrialOrder {
  readonly group: MistakeGroup;
  /** `null` for a probe. */
  readonly mistake: SpecMistake | null;
}

/**
 * A group of mistakes is usually compiled into one model, with a switch for each. Above this many, the switches cost
 * more time than compiling each mistake alone.
 */
const SWITCHES_MAX = 100;

const OUT_OF_MEMORY: ModelVerdict = { kind: 'crashed', reason: 'The check ran out of memory.' };

/** Runs in a checker's process: answers each order of the parent. */
export async function serveTrials(): Promise<void> {
  const opened = tlaParser().then((parse) => new MistakeChecker(parse));
  serveTasks(async ({ group, mistake }: TrialOrder) => {
    const checker = await opened;
    if (mistake === null) return checker.probe(group);
    const isLarge = group.mistakes.length > SWITCHES_MAX;
    return isLarge ? checker.checkAlone(group.model, mistake) : checker.check(group, mistake);
  });
}

/** The parent's side: gives each order to a free process. */
export class TrialsInProcesses implements MistakeTrials {
  readonly #queue: WorkQueue<TaskProcess<TrialOrder, unknown>>;

  constructor(size: number) {
    this.#queue = new WorkQueue({
      size,
      open: () => checkerProcess('mistakes'),
      close: (checker) => checker.close(),
    });
  }

  async check(group: MistakeGroup, mistake: SpecMistake): Promise<ModelVerdict> {
    return (await this.#ask<ModelVerdict>({ group, mistake })) ?? OUT_OF_MEMORY;
  }

  async probe(group: MistakeGroup): Promise<ProbeResult> {
    return (
      (await this.#ask<ProbeResult>({ group, mistake: null })) ?? {
        verdict: OUT_OF_MEMORY,
        differing: [],
      }
    );
  }

  close(): Promise<void> {
    return this.#queue.close();
  }

  #ask<Answer>(order: TrialOrder): Promise<Answer | null> {
    return this.#queue
      .run((checker) => checker.ask(order) as Promise<Answer>)
      .catch(nullIfOutOfMemory);
  }
}
