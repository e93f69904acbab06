/** The verdicts on generated mutants that survive the labs. They are model-labelled. */
import file from './verdicts.json' with { type: 'json' };

export interface SurvivorVerdict {
  /** `equivalent`, `harmless`, or `harmful` until the labs catch the mutant. */
  readonly verdict: string;
  readonly reason: string;
  /** See `GeneratedMutant.name`. */
  readonly mutants: readonly string[];
}

export const verdicts: readonly SurvivorVerdict[] = file.verdicts;

export function verdictOn({ name }: { readonly name: string }): SurvivorVerdict | undefined {
  return verdicts.find(({ mutants }) => mutants.includes(name));
}
