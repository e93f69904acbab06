/** Finds the jar of TLC on this machine. It downloads nothing, so the students' folder can have this code. */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';

export async function hasJava(env: NodeJS.ProcessEnv): Promise<boolean> {
  return (await execa('java', ['-version'], { reject: false, env })).exitCode === 0;
}

/** The place of the downloaded release. */
export function cachedJar(env: NodeJS.ProcessEnv): string {
  const cache = env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache');
  return join(cache, 'raft-lab-kit', 'tla2tools-1.7.4.jar');
}

/** Returns the path of the jar that `spec tlc` uses; `null` if it or Java is missing. */
export async function findInstalledJar(env: NodeJS.ProcessEnv): Promise<string | null> {
  const jar = env['TLA2TOOLS_JAR'] || cachedJar(env);
  return existsSync(jar) && (await hasJava(env)) ? jar : null;
}
