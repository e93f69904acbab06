/** Tells a learner in a clone that the labs' suites do not test `skeleton/`. */

const LAB_SUITE = /^labs\/(\w+)\/lab\.test\.ts$/;

/** Returns the lines of the note for the test files that ran. Returns none if no lab was among them. */
export function describeTestedCode(paths: readonly string[]): readonly string[] {
  const labs = paths.flatMap((path) => LAB_SUITE.exec(path)?.[1] ?? []).toSorted();
  const [first] = labs;
  if (first === undefined) return [];
  const tested = labs.length === 1 ? `Lab ${first}` : 'The labs';
  return [
    `${tested} tested the reference solution, not your code.`,
    `To test your code in skeleton/: npx raft-lab lab ${first}`,
    'To make a folder in which npm test tests your code: npx raft-lab init ../my-labs',
  ];
}
