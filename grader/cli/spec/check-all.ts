/** The default check, on all cores. Each core has a process of its own, which checks one model after the other. */
import { type ChildProcess, fork } from 'node:child_process';
import { defaultJobs as usableCores } from '../../process/capacity.ts';
import { type DefaultJob, defaultJobs } from '../../tla/tlc/default-check.ts';
import { counted, paint, print } from '../common/terminal.ts';
import { inKit } from '../places.ts';
import { type Checked, checkNamed, type SpecOptions } from './check-models.ts';
import { findByName } from './model-names.ts';

/** A job for a process. */
interface ModelOrder {
  readonly planned: DefaultJob;
  readonly options: SpecOptions;
}

/** Checks and prints the models in their order, up to the first that fails. Returns the exit code. */
export async function checkAll(options: SpecOptions): Promise<0 | 1> {
  await findByName(options.folder, [], options); // Refuses a folder without models.
  const jobs = await defaultJobs(options.folder);
  const pool = new CheckerPool(Math.min(usableCores(), jobs.length));
  const started = jobs.map((planned) => ({ planned, result: pool.check({ planned, options }) }));
  const forTlc: string[] = [];
  try {
    for (const [done, { planned, result }] of started.entries()) {
      const { passed, lines, summary, unchecked } = await result;
      const title = titleOf(planned);
      if (!passed) {
        print([`${paint('red', 'FAIL')}  ${title}`, ...lines, '']);
        print([`${title} fails. ${done} of ${counted(jobs.length, 'check')} passed before it.`]);
        print([`To check it alone: npx raft-lab spec ${argumentsOf(planned, options)}`]);
        return 1;
      }
      print([`${paint('green', 'pass')}  ${title}: ${summary}`]);
      if (unchecked) forTlc.push(planned.job.name);
    }
  } finally {
    pool.close();
  }
  print(['', `All ${counted(jobs.length, 'check')} passed.`]);
  if (forTlc.length > 0) {
    print([`Liveness is not checked. To check it: npx raft-lab spec tlc ${forTlc.join(' ')}`]);
  }
  return 0;
}

/** Runs in a process of the pool: answers each order of the parent. */
export function serveChecks(): void {
  process.on('message', async ({ planned: { job, walks }, options }: ModelOrder) => {
    const model = { name: job.name, folder: options.folder, job, weakening: null, violates: null };
    const manner = walks === null ? {} : ({ ...walks, simulate: true } as const);
    process.send?.(await checkNamed(model, { ...options, ...manner }));
  });
}

function titleOf({ job, walks }: DefaultJob): string {
  return walks === null ? job.name : `${job.name}, seed ${walks.seed}`;
}

function argumentsOf({ job, walks }: DefaultJob, { folder }: SpecOptions): string {
  const flags = Object.entries(walks ?? {}).map(([name, value]) => `--${name} ${value}`);
  const place = folder === inKit('spec') ? [] : [`--folder ${JSON.stringify(folder)}`];
  return [job.name, ...flags, ...place].join(' ');
}

/** Processes that take orders in the order of their arrival. */
class CheckerPool {
  readonly #all: readonly ChildProcess[];
  readonly #idle: ChildProcess[];
  readonly #waiting: ((checker: ChildProcess) => void)[] = [];

  constructor(size: number) {
    this.#all = Array.from({ length: size }, () =>
      fork(inKit('grader/cli/raft-lab.mjs'), ['spec', '--serve'], {
        execArgv: [],
        stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
      }),
    );
    for (const checker of this.#all) checker.stderr?.resume();
    this.#idle = [...this.#all];
  }

  async check(order: ModelOrder): Promise<Checked> {
    const checker =
      this.#idle.pop() ?? (await new Promise<ChildProcess>((take) => this.#waiting.push(take)));
    const checked = await answerOf(checker, order);
    // The check ends at a failure, so no later model has to start.
    if (!checked.passed) this.#waiting.length = 0;
    this.#waiting.shift()?.(checker);
    return checked;
  }

  close(): void {
    for (const checker of this.#all) checker.kill('SIGKILL');
  }
}

/** Sends an order, and returns the answer, or the reason why the process has ended without one. */
function answerOf(checker: ChildProcess, order: ModelOrder): Promise<Checked> {
  return new Promise((resolve) => {
    let errors = '';
    const collect = (part: Buffer) => {
      errors += part;
    };
    const ended = (code: number | null, signal: string | null) => {
      const lines = /out of memory|allocation failed/i.test(errors)
        ? ['The check ran out of memory. A state of this model may have too many successors.']
        : [`The check ended without a result (${signal ?? `exit code ${code}`}).`, errors.trim()];
      resolve({ passed: false, lines, summary: '', unchecked: false });
    };
    checker.stderr?.on('data', collect);
    checker.once('close', ended);
    checker.once('message', (checked: Checked) => {
      checker.stderr?.off('data', collect);
      checker.off('close', ended);
      resolve(checked);
    });
    checker.send(order, () => {}); // If it fails, the process has ended, and `ended` says why.
  });
}
