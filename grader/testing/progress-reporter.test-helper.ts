/** The reporter of `npm test`. It shows only the progress, the failures and the totals, so a green run fits on one screen. */
import { DefaultReporter, type TestCase, type TestModule, type TestModuleState } from 'vitest/node';
import { describeTestedCode } from './tested-code.test-helper.ts';

const DOTS_PER_ROW = 80;

export default class ProgressReporter extends DefaultReporter {
  #files = 0;

  /** Ends with a note on whose code the labs tested. A learner could take the passed tests for their own. */
  override onTestRunEnd(...run: Parameters<DefaultReporter['onTestRunEnd']>): void {
    super.onTestRunEnd(...run);
    const [files] = run;
    const paths = files.filter(hasRunTests).map((file) => file.relativeModuleId);
    for (const line of describeTestedCode(paths)) this.log(line);
  }

  /** In a terminal, vitest itself shows the progress. Elsewhere, each file that passes prints a dot. */
  protected override printTestModule(file: TestModule): void {
    if (file.state() === 'failed') super.printTestModule(file);
    else if (!this.isTTY) process.stdout.write(++this.#files % DOTS_PER_ROW === 0 ? '.\n' : '.');
  }

  protected override printTestCase(state: TestModuleState, test: TestCase): void {
    if (test.result().state === 'failed') super.printTestCase(state, test);
  }
}

function hasRunTests(file: TestModule): boolean {
  return ['passed', 'failed'].includes(file.state());
}
