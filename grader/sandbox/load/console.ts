/** The `console` of a submission. Each start of a server gets a copy (`instrument.ts`), so the code may change it. */

export const CONSOLE_METHODS = [
  ...['log', 'info', 'warn', 'error', 'debug', 'table', 'assert', 'trace', 'dir', 'dirxml'],
  ...['group', 'groupCollapsed', 'groupEnd', 'count', 'countReset'],
  ...['time', 'timeEnd', 'timeLog', 'timeStamp', 'profile', 'profileEnd', 'clear'],
];

export type ConsoleCall = (method: string, values: readonly unknown[]) => void;

/** Calls the process's current console, which `worker/console.ts` replaces to capture or discard the output. */
export const printCall: ConsoleCall = (method, values) => {
  Reflect.get(console, method)?.(...values);
};

export function consoleWith(call: ConsoleCall): object {
  return Object.fromEntries(
    CONSOLE_METHODS.map((method) => [method, (...values: unknown[]): void => call(method, values)]),
  );
}
