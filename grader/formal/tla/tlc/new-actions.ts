/**
 * Makes the models follow `Next`. They list its actions again, to give each one a budget or a probability. An action
 * that a modeller adds to `Next` is on no such list, so the kit copies it into `NewActions` of `MCRaft.tla`.
 */
import { existsSync, readFileSync } from 'node:fs';
import { withParser } from '../load.ts';
import type { Expr, Module } from '../syntax/ast.ts';
import { type Job, specFile } from './models.ts';

/** The disjuncts of `Next` that the models list. */
const LISTED: readonly string[] = [
  '\\E i \\in Server : ElectionTimeout(i)',
  '\\E i \\in Server : HeartbeatTimeout(i)',
  '\\E i \\in Server, v \\in Value : ClientRequest(i, v)',
  '\\E i \\in Server : Restart(i)',
  '\\E i \\in Server : \\E index \\in 1..LastIndex(State(i)) : TakeSnapshot(i, index)',
  '\\E i \\in Server, servers \\in SUBSET Server : ChangeServers(i, servers)',
  '\\E m \\in messages : Handle(m)',
  '\\E m \\in messages : Lose(m)',
];

const PLACEHOLDER = /^NewActions == FALSE\b/m;

/** A disjunct of `Next`. Its text keeps its columns, because they give a list in it its meaning. */
interface Disjunct {
  readonly name: string;
  readonly text: string;
}

/**
 * Returns a job that also takes the new actions of `Next`. A job that is no model of Raft stays as it is.
 *
 * @param kept - A folder for a cache of parsed modules.
 * @throws SpecError if `Raft.tla` has a syntax error.
 */
export async function withNewActions(spec: string, job: Job, kept?: string): Promise<Job> {
  const read = (file: string): string => {
    const path = specFile(spec, file);
    return job.modules?.[file] ?? (existsSync(path) ? readFileSync(path, 'utf8') : '');
  };
  const model = read('MCRaft.tla');
  if (!/\bMayStand\b/.test(job.config) || !PLACEHOLDER.test(model)) return job;
  const raft = await withParser(kept, (parse) => parse(read('Raft.tla'), 'Raft.tla'));
  const added = disjunctsOfNext(raft).filter(({ text }) => !LISTED.includes(text.trim()));
  if (added.length === 0) return job;
  const steps = added.map(
    ({ name, text }) => `\n    \\/ ((\n${text}\n    ) /\\ DidNew("${name}"))`,
  );
  const following = model.replace(PLACEHOLDER, (head) => head + steps.join(''));
  return { ...job, modules: { ...job.modules, 'MCRaft.tla': following } };
}

function disjunctsOfNext({ units, text }: Module): readonly Disjunct[] {
  const next = units.find((unit) => unit.type === 'definition' && unit.name === 'Next');
  if (next?.type !== 'definition') return [];
  const lines = text.split('\n');
  return (next.body.type === 'or' ? next.body.items : [next.body]).map((item) => {
    const { line, column, length } = item.at;
    const rest = lines.slice(line - 1).join('\n');
    return {
      name: nameOf(item),
      text: ' '.repeat(column - 1) + rest.slice(column - 1).slice(0, length),
    };
  });
}

/** Returns the name of the action that a disjunct applies, or `Next` if it spells the step out. */
function nameOf(action: Expr): string {
  if (action.type === 'exists') return nameOf(action.body);
  return action.type === 'apply' && /^\w+$/.test(action.name) ? action.name : 'Next';
}
