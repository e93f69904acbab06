/** The configuration with which VS Code runs the test that `raft-lab debug` writes for a Raft in Go. */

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

/** Adds the configuration to the text of a `launch.json`, which can have a student's comments and configurations. */
export function withGoLaunch(text: string): string {
  if (text.includes(STOP_VARIABLE)) return text;
  const added = `\n${JSON.stringify(GO_LAUNCH, null, 2)},`.replaceAll('\n', '\n    ');
  return text.replace(/^[^/\n]*"configurations"\s*:\s*\[/m, (start) => start + added);
}
