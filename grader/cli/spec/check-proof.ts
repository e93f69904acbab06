/** Checks the proof of safety, and prints its verdicts. */
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { placeText, SpecError } from '../../formal/tla/error.ts';
import { tlaParser } from '../../formal/tla/load.ts';
import { readModules } from '../../formal/tla/proof/modules.ts';
import {
  obligationTitle,
  type Possibility,
  type ProofObligation,
  type ProofPlan,
  planProof,
  smtFile,
} from '../../formal/tla/proof/obligations.ts';
import { openSolver, type Solver } from '../../formal/tla/proof/solver.ts';
import type { Theorem } from '../../formal/tla/proof/theorems.ts';
import { InstallationError } from '../../run/installation-error.ts';
import { refuseOn, UsageError } from '../command-line.ts';
import { checkOutput } from '../common/files.ts';
import { ProgressLine } from '../common/progress-line.ts';
import { counted, paint, print } from '../common/terminal.ts';
import { checkLink } from './check-all.ts';
import type { SpecOptions } from './check-models.ts';

const CLAIM = `
The five properties of Figure 3 are proved for Core.tla, for any number of servers, terms, entries
and membership changes, single-server or by joint consensus.
That Raft.tla implements Core.tla is checked on small models and random walks.
That the reference implements Raft.tla is tested.

The proof does not cover liveness, lost disks, reads or the service.
That RaftJoint.tla implements Core.tla is also checked. For RaftSteady.tla, it is not.
The proof trusts the parser, the translator, Z3, and the assumptions in Logs.tla.`;

const ADVICE = {
  refuted:
    'The lemma does not follow. A rule or the lemma is wrong, or the theorem lacks a hypothesis.',
  'not proved':
    'Z3 gave up. If the lemma does follow, remove hypotheses from its theorem, or split it.',
};

/** Returns the exit code. */
export async function checkProof(options: SpecOptions): Promise<0 | 1> {
  const { obligations, possibilities } = await planOf(options.folder);
  const theorems = [...new Set(obligations.map(({ theorem }) => theorem))];
  const size = `${counted(theorems.length, 'lemma')}, ${counted(obligations.length, 'obligation')}`;
  const solver = await openSolver().catch((error: Error) => {
    throw new InstallationError(
      `Z3 cannot start: ${error.message}\nThe proof needs the package z3-solver. To install it: npm ci --include=dev`,
    );
  });
  print([`Proving Proof.tla with Z3: ${size}.`]);
  if (!arePossible(possibilities, solver)) return 1;
  const failed = theorems.filter((theorem) => !isProved(theorem, obligations, solver));
  if (failed.length > 0) {
    print([
      '',
      `The proof fails at ${failed.map(({ lemma }) => lemma.name).join(', ')}. The lemmas that pass may depend on that.`,
      'This does not show that a run can break safety. For such runs: npx raft-lab spec --weakenings',
    ]);
    return 1;
  }
  print(['', `Figure3 follows from the assumptions: ${size}.`, '']);
  print(['Checking the assumptions, and the link between Raft.tla and Core.tla.']);
  if ((await checkLink(options)) !== 0) return 1;
  print(CLAIM.split('\n'));
  return 0;
}

export async function writeObligations(folder: string, file: string): Promise<void> {
  checkOutput(file);
  const { obligations } = await planOf(folder);
  writeFileSync(file, smtFile(obligations));
  print([
    `Wrote ${counted(obligations.length, 'obligation')} to ${file}. A solver must answer unsat to each.`,
  ]);
}

function planOf(folder: string): Promise<ProofPlan> {
  const readModuleText = (file: string): string => {
    const path = join(folder, file);
    if (existsSync(path) && statSync(path).isFile()) return readFileSync(path, 'utf8');
    throw new UsageError(
      `There is no file ${path}. With --folder, name a copy of the folder spec.`,
    );
  };
  return tlaParser()
    .then((parse) => planProof(readModules(parse, readModuleText)))
    .catch(refuseOn(SpecError));
}

function arePossible(possibilities: readonly Possibility[], solver: Solver): boolean {
  const { step } = possibilities.find(({ smt }) => !solver.findsModel(smt)) ?? {};
  if (step === undefined) {
    print([
      `${paint('green', 'pass')}  The assumptions have a model with Init and with each step.`,
    ]);
    return true;
  }
  print([
    `${paint('red', 'FAIL')}  Z3 finds no small model of the assumptions with ${step.name} (${placeText(step.at)}).`,
    `A contradiction would prove any lemma. Look for one in ${step.name}, and in Facts and MajoritiesMeet of Logs.tla.`,
  ]);
  return false;
}

/** Proves the obligations of one theorem, up to the first that fails. */
function isProved(theorem: Theorem, all: readonly ProofObligation[], solver: Solver): boolean {
  const progress = new ProgressLine();
  const own = all.filter((each) => each.theorem === theorem);
  for (const obligation of own) {
    const title = obligationTitle(obligation);
    progress.show(`${all.indexOf(obligation) + 1} of ${all.length}: ${title}`);
    const verdict = solver.prove(obligation.smt);
    progress.clear();
    if (verdict === 'proved') continue;
    const { step } = obligation;
    print([
      `${paint('red', 'FAIL')}  ${title}: ${verdict}`,
      `      lemma:   ${placeText(theorem.lemma.at)}`,
      `      theorem: ${placeText(theorem.at)}`,
      ...(step === null ? [] : [`      step:    ${placeText(step.at)}`]),
      `      ${ADVICE[verdict]}`,
    ]);
    return false;
  }
  print([`${paint('green', 'pass')}  ${theorem.lemma.name}: ${counted(own.length, 'obligation')}`]);
  return true;
}
