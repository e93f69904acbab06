/** All mutants, by lab and chapter. */
import type { Mutant } from './mutant.ts';
import { mutants2ACorners } from './mutants-2a-corners.ts';
import { mutants2ATerms } from './mutants-2a-terms.ts';
import { mutants2ATimers } from './mutants-2a-timers.ts';
import { mutants2AVotes } from './mutants-2a-votes.ts';
import { mutants2BAnswers } from './mutants-2b-answers.ts';
import { mutants2BApply } from './mutants-2b-apply.ts';
import { mutants2BCommit } from './mutants-2b-commit.ts';
import { mutants2BCorners } from './mutants-2b-corners.ts';
import { mutants2BLoad } from './mutants-2b-load.ts';
import { mutants2BLog } from './mutants-2b-log.ts';
import { mutants2BPairs } from './mutants-2b-pairs.ts';
import { mutants2BSending } from './mutants-2b-sending.ts';
import { mutants2CCorners } from './mutants-2c-corners.ts';
import { mutants2CDisk } from './mutants-2c-disk.ts';
import { mutants2CRestart } from './mutants-2c-restart.ts';
import { mutants2DCorners } from './mutants-2d-corners.ts';
import { mutants2DEdges } from './mutants-2d-edges.ts';
import { mutants2DLog } from './mutants-2d-log.ts';
import { mutants2DPairs } from './mutants-2d-pairs.ts';
import { mutants2DSending } from './mutants-2d-sending.ts';
import { mutants2DSnapshots } from './mutants-2d-snapshots.ts';
import { mutants2EChanges } from './mutants-2e-changes.ts';
import { mutants2ECorners } from './mutants-2e-corners.ts';
import { mutants2EMajorities } from './mutants-2e-majorities.ts';
import { mutants2EPairs } from './mutants-2e-pairs.ts';

/** All mutants, in the order in which the kit examines and shows them. */
export const mutants: readonly Mutant[] = [
  ...mutants2AVotes,
  ...mutants2ATerms,
  ...mutants2ATimers,
  ...mutants2ACorners,
  ...mutants2BLog,
  ...mutants2BCommit,
  ...mutants2BSending,
  ...mutants2BApply,
  ...mutants2BCorners,
  ...mutants2BLoad,
  ...mutants2BAnswers,
  ...mutants2BPairs,
  ...mutants2CDisk,
  ...mutants2CRestart,
  ...mutants2CCorners,
  ...mutants2DSnapshots,
  ...mutants2DSending,
  ...mutants2DLog,
  ...mutants2DCorners,
  ...mutants2DEdges,
  ...mutants2DPairs,
  ...mutants2EChanges,
  ...mutants2EMajorities,
  ...mutants2ECorners,
  ...mutants2EPairs,
];
