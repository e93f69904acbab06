/** Compiles a student's file of scenarios, without running it. */
import { resolve } from 'node:path';
import * as library from '../../../labs/scenario-api.ts';
import { compilePrivate } from '../../grade/private/compile.ts';
import type { PrivateScript } from '../../run/private-script.ts';
import { TESTING_LAB } from './scenarios.ts';

/**
 * The rules are those of an instructor's private scenarios: the file gets a loop guard, and can import nothing from
 * Node.js.
 *
 * @throws PrivateScenarioError if the file does not compile, or breaks these rules.
 */
export function compileScenarios(file: string): Promise<PrivateScript> {
  return compilePrivate({ lab: TESTING_LAB, path: resolve(file) }, library);
}

/** The absolute paths of the files whose code is in a script. */
export function sourcesOfScript({ sourceMap }: PrivateScript): readonly string[] {
  const { sources }: { sources: string[] } = JSON.parse(sourceMap);
  return sources.map((source) => resolve(decodeURIComponent(source)));
}
