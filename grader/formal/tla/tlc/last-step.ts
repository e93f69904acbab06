/**
 * Builds a model that repeats the last step of a counterexample. On several machines, TLC prints only that step, and
 * does not name the violated property. A run of this model on one machine names it.
 */
import type { State } from './behaviour.ts';
import { type Job, withAllStates } from './models.ts';

/** Returns a job that starts in a given state of another job and ends after one step. */
export function lastStepJob(job: Job, before: State): Job {
  const root = 'LastStep';
  const conjuncts = Object.entries(before.variables).map(
    ([variable, value]) => `    /\\ ${variable} = ${value}`,
  );
  const text = [
    `---- MODULE ${root} ----`,
    `EXTENDS ${job.root}`,
    ...constantsOf(job),
    'BeforeTheLastStep ==',
    ...conjuncts,
    // The first state has level 1, so the search goes on from no other.
    'OneStep == TLCGet("level") < 2',
    '====',
    '',
  ].join('\n');
  const config = withAllStates(job.config).replace(
    /^SPECIFICATION .*$/m,
    'INIT BeforeTheLastStep\nNEXT MCNext\nCONSTRAINT OneStep',
  );
  return {
    name: `${job.name}-${root}`,
    root,
    config,
    modules: { ...job.modules, [`${root}.tla`]: text },
  };
}

/** Returns declarations for the model values of the configuration. With a guide, the servers are already declared. */
function constantsOf({ config }: Job): readonly string[] {
  // A model value is written as `s1 = s1` for a server, and as `v1 = v1` for a client's value.
  const names = [...config.matchAll(/\b([sv]\d) = \1\b/g)].map(([, name = '']) => name);
  const guided = /^ {4}Guide <- /m.test(config);
  const missing = guided ? names.filter((name) => !name.startsWith('s')) : names;
  return missing.length === 0 ? [] : [`CONSTANTS ${missing.join(', ')}`];
}
