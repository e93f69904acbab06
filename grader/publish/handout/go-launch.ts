/** The configuration with which VS Code runs the test that `raft-lab debug` writes for code in Go. */

export const STEP_TEST = 'TestFailingStep';
/** The test stops only if this variable is set. Without a debugger, the stop would end the process. */
export const STOP_VARIABLE = 'RAFT_LAB_STOP';

export const GO_LAUNCH = {
  name: 'Debug the failing step in Go',
  type: 'go',
  request: 'launch',
  mode: 'test',
  program: `\${workspaceFolder}/skeleton`,
  args: ['-test.run', `^${STEP_TEST}$`],
  env: { [STOP_VARIABLE]: '1' },
  // The newest Delve refuses the oldest Go that the kit accepts.
  dlvFlags: ['--check-go-version=false'],
} as const;

export const GO_SERVICE_LAUNCH = {
  ...GO_LAUNCH,
  name: 'Debug the failing step of the service in Go',
  program: `${GO_LAUNCH.program}/kv`,
} as const;

/** A line up to the bracket in `"configurations": [`. No `/` may precede the key, so a comment does not match. */
const LIST_START = /^[^/\n]*"configurations"\s*:\s*\[/m;

/** Adds the configurations to the text of a `launch.json`, which can have a student's comments and configurations. */
export function withGoLaunch(text: string): string {
  const lacking = [
    ...(text.includes(STOP_VARIABLE) ? [] : [GO_LAUNCH]),
    ...(text.includes(GO_SERVICE_LAUNCH.program) ? [] : [GO_SERVICE_LAUNCH]),
  ];
  const added = lacking
    .map((configuration) => `\n${JSON.stringify(configuration, null, 2)},`)
    .join('')
    .replaceAll('\n', '\n    ');
  return text.replace(LIST_START, (start) => start + added);
}
