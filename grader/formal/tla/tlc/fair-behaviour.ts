/**
 * Builds a model that asks whether another has a fair behaviour. Without one, each liveness property holds. That
 * happens if a CONSTRAINT cuts off the steps that fairness demands.
 */
import { tlaParser } from '../load.ts';
import { withoutClaims } from '../syntax/config.ts';
import { type Job, moduleReader } from './models.ts';

/** The name is long, so that no user's module has it. TLC refuses a property that is the constant FALSE. */
const PROPERTY = 'RaftLabNoBehaviour';
const DEFINITION = `${PROPERTY} == <>[](ENABLED FALSE)`;

/**
 * Returns a job whose only property is false in every behaviour. So its counterexample is a fair behaviour. The
 * property goes into the root module, because another root would not see LOCAL names, or further modules in that file.
 */
export async function fairBehaviourJob(spec: string, job: Job): Promise<Job> {
  const file = `${job.root}.tla`;
  const text = moduleReader(spec, job)(job.root);
  const { line, column, length = 0 } = (await tlaParser())(text, file).at;
  const linesBefore = text.split('\n').slice(0, line - 1);
  const start = linesBefore.reduce((offset, { length }) => offset + length + 1, column - 1);
  // The module ends with its line of `====`.
  const end = text.slice(0, start + length).replace(/=+\s*$/, '').length;
  return {
    ...job,
    config: `${withoutClaims(job.config, `${job.name}.cfg`)}\nPROPERTY ${PROPERTY}\n`,
    modules: { ...job.modules, [file]: `${text.slice(0, end)}\n${DEFINITION}\n${text.slice(end)}` },
  };
}
