import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { findGo } from '../../../grade/go/toolchain.ts';
import { ROOT } from '../../../sandbox/root.ts';

export function withoutDelve(folder: string, ...args: readonly string[]) {
  const env = { PATH: dirname(findGo().command), GOBIN: folder };
  const command = [join(ROOT, 'grader/cli/raft-lab.mjs'), 'debug', '--seed', '1', ...args];
  return execa(process.execPath, [...command, '--folder', folder], { env, reject: false });
}
