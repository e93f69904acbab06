/** The step-by-step solution with one assignment, effect, guard or call left out. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { allLabs } from '../../labs/optional.ts';
import { pathOf } from '../practice/round/path.ts';
import type { Lab } from '../run/lab.ts';
import type { Scenario } from '../run/scenario.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { type CensusRow, censusRow, firstReportIn } from './reports/census.test-helper.ts';
import { STEPS_WITH_CODE, solutionAfter } from './steps.test-helper.ts';

export interface Omission {
  /** Such as `updateTerm without votedFor: null`. */
  readonly name: string;
  /** The step whose solution it changes. */
  readonly step: string;
  readonly folder: string;
  readonly edit: Edit;
}

/** Each omission of some labs, in the step that first has its code. If its lab keeps that code, also at the end of the lab. */
export async function allOmissions(wanted = /^2[A-D]/): Promise<readonly (readonly Omission[])[]> {
  const found = new Map<string, Omission[]>();
  for (const step of STEPS_WITH_CODE.filter((one) => wanted.test(one))) {
    const lab = step.slice(0, 2);
    for (const one of await omissionsAfter(step))
      if (!found.has(one.name)) found.set(one.name, [one]);
    if (step !== STEPS_WITH_CODE.findLast((one) => one.startsWith(lab))) continue;
    for (const one of await omissionsAfter(lab))
      if (found.get(one.name)?.[0]?.step.startsWith(lab)) found.get(one.name)?.push(one);
  }
  return [...found.values()];
}

/** The first report that a student gets in the steps so far, without the search; `null` if they all pass. */
export async function censusRowOf(versions: readonly Omission[]): Promise<CensusRow | null> {
  for (const { name, step, folder, edit } of versions) {
    const { lab, scenarios } = scenariosUpTo(step);
    const report = firstReportIn(
      lab,
      scenarios,
      load(await bundle(folder, { edits: [edit], isQuoted: true })),
    );
    if (report !== null) return censusRow(`${step} ${name}`, report, { folder, wrong: [edit] });
  }
  return null;
}

/** The scenarios of a lab up to a step such as `2B-5`, without the search. */
export function scenariosUpTo(step: string): { lab: Lab; scenarios: readonly Scenario[] } {
  const [id, number = Infinity] = step.split('-');
  const lab = allLabs.find((one) => one.id === id);
  if (lab === undefined) throw new Error(`${step} is in no lab`);
  const steps = pathOf(lab, true).slice(0, Number(number));
  return { lab, scenarios: steps.flatMap((one) => one.scenarios).filter(({ search }) => !search) };
}

async function omissionsAfter(step: string): Promise<readonly Omission[]> {
  const folder = await solutionAfter(step);
  const found: Omission[] = [];
  const inner = step.startsWith('3') ? 'service/' : '';
  for (const file of readdirSync(join(folder, inner))
    .map((name) => inner + name)
    .sort()
    .filter((name) => name.endsWith('.ts'))) {
    const text = readFileSync(join(folder, file), 'utf8');
    // A file that no step has changed still has its doc comments.
    if (text.startsWith('/**')) continue;
    const { statements } = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
    for (const within of statements.filter(ts.isFunctionDeclaration)) {
      const visit = (node: ts.Node): void => {
        for (const [part, rest] of cutsOf(node)) {
          let name = `${within.name?.text} without ${part.getText().replace(/\s+/g, ' ').slice(0, 80)}`;
          while (found.some((one) => one.name === name)) name += ' again';
          const end = rest === '' && text[node.end] === ',' ? node.end + 1 : node.end;
          const replace = text.slice(0, node.getStart()) + rest + text.slice(end);
          found.push({ name, step, folder, edit: { file, find: text, replace } });
        }
        node.forEachChild(visit);
      };
      visit(within);
    }
  }
  return found;
}

/** The parts that a node can lose, each with the code that then replaces the node. */
function cutsOf(node: ts.Node): readonly (readonly [part: ts.Node, rest: string])[] {
  const { parent } = node;
  const either = (parts: readonly ts.Node[]) =>
    parts.map((part, at) => [part, parts[1 - at]?.getText() ?? ''] as const);
  if (ts.isExpressionStatement(node)) return [[node, ';']];
  if (ts.isIfStatement(node)) {
    const body = node.thenStatement.getText();
    return [[node.expression, /\b(return|continue)\b/.test(body) ? '' : body]];
  }
  if (ts.isBinaryExpression(node) && ['&&', '||'].includes(node.operatorToken.getText()))
    return either([node.left, node.right]);
  if (ts.isObjectLiteralExpression(parent)) {
    const [first, ...fields] = parent.properties;
    return first !== node && fields.length > 1 && /^\.\.\.(s|state)$/.test(first?.getText() ?? '')
      ? [[node, '']]
      : [];
  }
  const isPushed =
    ts.isCallExpression(parent) &&
    parent.expression.getText() === 'effects.push' &&
    parent.expression !== node &&
    parent.arguments.length > 1;
  if (isPushed || ts.isArrayLiteralExpression(parent)) return [[node, '']];
  if (!ts.isCallExpression(node)) return [];
  const [callee, state] = [node.expression.getText(), node.arguments[0]?.getText()];
  if (/^Math\.(min|max)$/.test(callee)) return either(node.arguments);
  const rest = {
    updateTerm: state,
    termEffects: '[]',
    commitTo: `{ state: ${state}, effects: [] }`,
  }[callee];
  return rest === undefined ? [] : [[node, rest]];
}
