/** The checker's report on the example that is open in the editor, such as the toy of lab 2S. */
import { LinkedText } from './linked-text.tsx';
import type { BenchProps } from './workbench.ts';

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
