/**
 * The handout of lab 2S has example modules in TLA+, such as `Toy.tla`. While one is open in the editor, "Run" checks
 * it with the model checker, and the result pane shows the parts in this file.
 *
 * `bench.example` is the name of the open example. `bench.checked` is the latest check, which may be of another
 * example.
 */
import { LinkedText } from './linked-text.tsx';
import type { BenchProps } from './workbench.ts';

/** The text of the status line: the example is not checked yet, has changed, is being checked, or is checked. */
export function exampleStatus({ example, checked, work }: BenchProps['bench']): string {
  const [name, check] = [example.value, checked.value];
  if (check?.name !== name) return `Run checks ${name}.tla. It earns no points.`;
  if (check.files !== work.files.value) return 'Your text has changed. Run it to check it again.';
  return check.report === null ? `Checking ${name}.tla…` : `Checked ${name}.tla.`;
}

export function ExampleResult({ bench }: BenchProps) {
  const check = bench.checked.value;
  if (check?.name !== bench.example.value || check.report === null) return null;
  const { holds, headline, lines } = check.report;
  // A counterexample stays while the student fixes its cause. A pass says nothing about another text.
  if (holds && check.files !== bench.work.files.value) return null;
  return (
    <>
      <h2 class={holds ? 'passed' : 'failed'}>
        {holds ? '✓' : '✗'} <LinkedText bench={bench} text={headline} />
      </h2>
      <p class="fixed">
        <LinkedText bench={bench} text={lines.join('\n')} />
      </p>
    </>
  );
}
