/** Makes up large classes for `bench --class`, from a few real Rafts and their real results. These are the samples. */
import { cp, link, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  ResultsDirectory,
  type StoredSubmission,
  submissionFolder,
} from '../../class/directory.ts';
import {
  type CodeFingerprint,
  fingerprintText,
  readFingerprints,
} from '../../class/similar/syntax-file.ts';
import type { LabGrade } from '../../run/points.ts';
import { Stream } from '../../sim/random.ts';
import { inKit } from '../places.ts';

/** Three Rafts that share no code, one of which lacks lab 2E, and the skeleton. */
const SAMPLES = {
  conversing: 'grader/mutants/conversing',
  least: 'grader/mutants/least',
  reference: 'reference',
  unbegun: 'skeleton',
} as const;

export async function writeSamples(folder: string): Promise<void> {
  for (const [name, path] of Object.entries(SAMPLES)) {
    await cp(inKit(path), join(folder, name), { recursive: true });
  }
}

/** Makes up student number `at`. First and last names repeat, as in a real class. */
function studentAt(at: number): { readonly name: string; readonly login: string } {
  return { name: `Given${at % 97} Family${at % 389}`, login: `student${at}` };
}

/**
 * Writes the input of `class grade`: a class list, and a folder for each student. The folders have free-form names,
 * such as `Given3 Family3 student3`, because those are the slowest to match to a list.
 */
export async function writeExport(folder: string, size: number): Promise<void> {
  const samples = join(folder, 'samples');
  await writeSamples(samples);
  const rows = ['name,login'];
  for (let at = 0; at < size; at += 1) {
    const { name, login } = studentAt(at);
    rows.push(`${name},${login}`);
    const sample = at % 2 === 0 ? 'least' : 'conversing';
    await writeCode(join(samples, sample), join(folder, 'submissions', `${name} ${login}`), at);
  }
  await writeFile(join(folder, 'class.csv'), rows.join('\n'));
}

/**
 * Copies a Raft for student number `at`. Its `raft.ts` gets one more comment. The other files are links, to save space.
 */
async function writeCode(from: string, to: string, at: number): Promise<void> {
  await mkdir(to, { recursive: true });
  for (const name of await readdir(from)) {
    if (name === 'raft.ts') {
      const hours = `// Hours: 2A ${3 + (at % 9)}\n`;
      await writeFile(join(to, name), `${await readFile(join(from, name))}${hours}`);
    } else if (name.endsWith('.ts')) await link(join(from, name), join(to, name));
  }
}

/** Every 25th student has copied from the one before. */
const COPIER = 25;

/**
 * Writes the input of `class report`: a results folder for `size` students, without grading them.
 *
 * Each student gets the code of a random sample, and for each lab the grade of a random sample. The report finds copied
 * code by fingerprints, which are hashes of pieces of code. So each student also gets partly new fingerprints.
 *
 * @param graded - The results folder of the samples.
 */
export async function writeResults(graded: string, folder: string, size: number): Promise<void> {
  const directory = await ResultsDirectory.open(graded);
  const samples = await directory.readAll();
  const begun = samples.filter(({ id }) => id !== 'unbegun');
  const random = new Stream('bench', 'class');
  await cp(join(graded, 'manifest.json'), join(folder, 'manifest.json'));
  let prints: readonly CodeFingerprint[] = [];
  for (let at = 0; at < size; at += 1) {
    const sample = random.pick(begun);
    const real = readFingerprints((await directory.readText(sample.id, 'syntax.txt')) ?? '');
    // A copier keeps 85% of the previous student's fingerprints. The others keep the sample's first fingerprints nearly
    // always, and its last ones nearly never. That imitates idioms, of which some are common and some rare.
    const isCopier = at % COPIER === COPIER - 1;
    prints = isCopier
      ? keepOrReplace(prints, () => 0.85, random)
      : keepOrReplace(real, (place) => (1 - place / real.length) ** 2, random);
    const { name, login } = studentAt(at);
    const target = submissionFolder(folder, login);
    await writeCode(join(submissionFolder(graded, sample.id), 'code'), join(target, 'code'), at);
    const labs = sample.results.labs.map((lab, place) =>
      addNoise(random.pick(samples).results.labs[place] ?? lab, random),
    );
    const earned = labs.reduce((sum, lab) => sum + lab.earned, 0);
    const results: StoredSubmission['results'] = {
      ...sample.results,
      submission: login,
      labs,
      earned,
    };
    const record = { hash: login, people: [{ name, login }], unreadable: null };
    await writeFile(join(target, 'result.json'), JSON.stringify(results, null, 2));
    await writeFile(join(target, 'submission.json'), JSON.stringify(record));
    await writeFile(join(target, 'syntax.txt'), prints.map(fingerprintText).join('\n'));
  }
}

/** Keeps each fingerprint with a probability, and otherwise replaces it with a new one. */
function keepOrReplace(
  prints: readonly CodeFingerprint[],
  probability: (place: number) => number,
  random: Stream,
): readonly CodeFingerprint[] {
  return prints.map((print, place) => {
    if (random.chance(probability(place))) return print;
    const hash = random.int(0, 2 ** 31);
    return { ...print, hash: hash.toString(16).padStart(8, '0') };
  });
}

/** Changes the message counts and failure texts of a grade at random, because those of real students all differ. */
function addNoise(lab: LabGrade, random: Stream): LabGrade {
  const scenarios = lab.scenarios.map(({ failure, ...scenario }) => ({
    ...scenario,
    messages: scenario.messages + random.int(0, 1_000) / 10,
    failure:
      failure === null ? null : { ...failure, text: `${failure.text} ${random.int(0, 1e6)}` },
  }));
  return { ...lab, scenarios };
}
