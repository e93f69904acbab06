/** `raft-lab spec conformance`: compares each step of a Raft with the specification. */
import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { ConformanceResult } from '../../formal/conformance/compare.ts';
import type { ConformanceModel } from '../../formal/conformance/walk.ts';
import { SpecError, ValueError } from '../../formal/tla/error.ts';
import {
  type CheckVerdict,
  decideVerdict,
  outlineOfSteps,
} from '../../formal/tla/verdict/verdict.ts';
import { refuseOn, UsageError } from '../command-line.ts';
import { upTo } from '../common/options.ts';
import { print } from '../common/terminal.ts';
import { inKit, taskWorkerArgs } from '../places.ts';
import { folderOption } from './folder.ts';

const MODELS: readonly ConformanceModel[] = ['Conflicts', 'Compacting', 'Joining', 'Shrinking'];

export function addConformance(program: CommandUnknownOpts): void {
  program
    .command('conformance')
    .description(
      'Start a Raft in states from four TLA+ models, and compare its next steps with Raft.tla.',
    )
    .argument('[folder]', 'folder that contains raft.ts', inKit('reference'))
    .addOption(new Option('--model <name...>', 'only these models').choices(MODELS).default(MODELS))
    .option('--states <count>', 'states per model', upTo(10_000_000), 48_000)
    .addOption(folderOption())
    .addHelpText('after', '\nExample:\n  npx raft-lab spec conformance skeleton --model Conflicts')
    .action(async (folder, { model: models, states, folder: spec }) => {
      const { TaskProcess } = await import('../../sandbox/process/task-process.ts');
      // Each model has its own core and memory.
      const all = await Promise.all(
        models.map(async (model) => {
          const args = taskWorkerArgs('conformance');
          const child = new TaskProcess<ModelTask, Compared | string>({ args });
          const answer = await child.ask({ folder, spec, model, stateLimit: states });
          child.close();
          if (typeof answer === 'string') throw new UsageError(answer);
          return answer;
        }),
      );
      const steps = all.reduce((sum, { transitions }) => sum + transitions, 0);
      print([
        ...all.flatMap(({ lines }) => lines),
        `Compared ${steps} steps with the specification in ${spec}.`,
      ]);
      process.exitCode = all.every(({ passed }) => passed) ? 0 : 1;
    });
}

/** Runs in a child process: compares a Raft on each model that the parent names. */
export async function serveComparisons(): Promise<void> {
  const { serveTasks } = await import('../../sandbox/process/task-process.ts');
  serveTasks((task: ModelTask) => compareOn(task).catch(refusalOf));
}

/** The result of the comparison for one model. */
interface Compared {
  readonly lines: readonly string[];
  readonly transitions: number;
  readonly passed: boolean;
}

interface ModelTask {
  /** The folder of the Raft. */
  readonly folder: string;
  /** The folder of the specification. */
  readonly spec: string;
  readonly model: ConformanceModel;
  readonly stateLimit: number;
}

/** Returns the message of an error in the user's input, because its class does not reach the parent process. */
function refusalOf(error: unknown): string {
  if (error instanceof UsageError) return error.message;
  if (error instanceof SpecError || error instanceof ValueError) return error.message;
  throw error;
}

async function compareOn({ folder, spec, model, stateLimit }: ModelTask): Promise<Compared> {
  const { handlersOf, walk } = await import('../../formal/conformance/walk.ts');
  const { SubmissionError } = await import('../../run/submission-error.ts');
  const { bundle } = await import('../../sandbox/compile/bundle.ts');
  const { load } = await import('../../sandbox/load/load.ts');
  const { checkSubmission, requireLanguage } = await import('../common/files.ts');
  checkSubmission(folder);
  requireLanguage(folder, 'spec conformance');
  const raft = handlersOf(load(await bundle(folder).catch(refuseOn(SubmissionError))).boot());
  const progress = (count: number): void => console.error(`  ${model}: ${count} states`);
  const results = await walk({ raft }, { model, spec, stateLimit, progress });
  const [result] = results.values();
  if (result === undefined) throw new Error(`${model} has no result`);
  const verdict = judgeComparison(result, spec);
  const reasons = result.states === 0 ? ['No state was compared. Raise --states.'] : [];
  const lines = [`${model}:`, ...linesOf(result), ...reasons];
  return { lines, transitions: result.transitions, passed: verdict.passed };
}

const CLAIM = 'each step of the code';

function judgeComparison({ states, difference }: ConformanceResult, folder: string): CheckVerdict {
  return decideVerdict(
    { folder, model: outlineOfSteps(CLAIM), extent: { kind: 'sample' } },
    {
      ending: difference === null ? { kind: 'finished' } : { kind: 'violated', property: CLAIM },
      states,
      queued: 0,
      walks: 0,
      checked: [CLAIM],
      missedGoals: [],
      warnings: [],
      doubts: [],
    },
  );
}

function linesOf(result: ConformanceResult): readonly string[] {
  const { states, transitions, inputs, refused, handlerCalls, actions, choices } = result;
  return [
    `  ${transitions} steps from ${states} states: ${inputs} inputs, ${refused} of them without effect, ${handlerCalls} calls of handlers`,
    ...[...actions].sort().map(([action, count]) => `  ${action}: ${count}`),
    ...[...choices].map(([choice, count]) => `  never done: ${choice} (${count})`),
    ...(result.difference === null ? [] : [result.difference.text]),
  ];
}
