/** The rules that a report can name. */

import * as rules2A from '../../../labs/2A/rules.ts';
import * as rules2B from '../../../labs/2B/rules.ts';
import * as rules2C from '../../../labs/2C/rules.ts';
import * as rules2D from '../../../labs/2D/rules.ts';
import * as rules2E from '../../../labs/2E/rules.ts';
import { labs } from '../../../labs/index.ts';
import * as sharedRules from '../../../labs/shared/raft/rules.ts';
import { linearizability } from '../../../labs/shared/store/linearizable.ts';
import { keepsATimer } from '../../checkers/properties/keeps-a-timer.ts';
import { type Rule, withHarmlessParts } from '../../checkers/property.ts';

/** Two rules can have the same id. The rule `allowed-steps` is missing, because its scenarios describe it. */
export const rules: readonly Rule[] = [
  ...withHarmlessParts([...new Set(labs.flatMap(({ properties }) => properties))]),
  keepsATimer,
  linearizability,
  ...[sharedRules, rules2A, rules2B, rules2C, rules2D, rules2E].flatMap(Object.values<Rule>),
];
