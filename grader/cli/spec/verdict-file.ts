/** Verdicts on mistakes in a file, so that a run that was stopped or is repeated continues where it was. */
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { keyOf, type SpecMistake } from '../../formal/tla/mistakes/mistakes.ts';
import type { VerdictStore } from '../../formal/tla/mistakes/outcomes.ts';
import type { ModelVerdict, TrialModel } from '../../formal/tla/mistakes/trial.ts';
import { listFolderSync } from '../../sandbox/files/list-folder.ts';
import { inKit } from '../places.ts';

/** The folders of `grader/formal/tla` with the code on which a verdict depends. */
const CHECKER = ['check', 'mistakes', 'semantics', 'standard', 'syntax', 'values'];

/** Each line has a verdict, and a hash of the checker, of all that the model reads, and of the mistake. */
export class VerdictFile implements VerdictStore {
  readonly #path: string;
  readonly #checker = hashOf(checkerSources());
  readonly #models = new Map<TrialModel, string>();
  readonly #verdicts: Map<string, ModelVerdict>;

  constructor(path: string) {
    mkdirSync(dirname(path), { recursive: true });
    this.#path = path;
    const lines = existsSync(path) ? readFileSync(path, 'utf8').split('\n') : [];
    this.#verdicts = new Map(lines.flatMap(entriesOf));
  }

  get(model: TrialModel, mistake: SpecMistake): ModelVerdict | undefined {
    return this.#verdicts.get(this.#key(model, mistake));
  }

  set(model: TrialModel, mistake: SpecMistake, verdict: ModelVerdict): void {
    const key = this.#key(model, mistake);
    if (this.#verdicts.has(key)) return;
    this.#verdicts.set(key, verdict);
    appendFileSync(this.#path, `\n${JSON.stringify([key, verdict])}`);
  }

  #key(model: TrialModel, mistake: SpecMistake): string {
    const ofModel = this.#models.get(model) ?? hashOf([this.#checker, model]);
    this.#models.set(model, ofModel);
    return hashOf([ofModel, keyOf(mistake), mistake.edit.start]);
  }
}

/** Reads a line. A run that was killed can leave half of one, which counts as none. */
function entriesOf(line: string): [string, ModelVerdict][] {
  try {
    const [key, verdict] = JSON.parse(line);
    return [[key, verdict]];
  } catch {
    return [];
  }
}

function checkerSources(): string[] {
  return CHECKER.map((room) => inKit(`grader/formal/tla/${room}`)).flatMap((folder) =>
    listFolderSync(folder)
      .filter((file) => !file.includes('.test'))
      .sort()
      .map((file) => readFileSync(join(folder, file), 'utf8')),
  );
}

function hashOf(data: unknown): string {
  return createHash('sha256').update(JSON.stringify(data)).digest('base64url');
}
