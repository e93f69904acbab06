/** All mutants, by lab and chapter. */
import type { Mutant } from './mutant.ts';
import { mutants2ACorners } from './wrong/2a-corners.ts';
import { mutants2ATerms } from './wrong/2a-terms.ts';
import { mutants2ATimers } from './wrong/2a-timers.ts';
import { mutants2AVotes } from './wrong/2a-votes.ts';
import { mutants2BAnswers } from './wrong/2b-answers.ts';
import { mutants2BApply } from './wrong/2b-apply.ts';
import { mutants2BCommit } from './wrong/2b-commit.ts';
import { mutants2BCorners } from './wrong/2b-corners.ts';
import { mutants2BLoad } from './wrong/2b-load.ts';
import { mutants2BLog } from './wrong/2b-log.ts';
import { mutants2BPairs } from './wrong/2b-pairs.ts';
import { mutants2BSending } from './wrong/2b-sending.ts';
import { mutants2CCorners } from './wrong/2c-corners.ts';
import { mutants2CDisk } from './wrong/2c-disk.ts';
import { mutants2CRestart } from './wrong/2c-restart.ts';
import { mutants2DCorners } from './wrong/2d-corners.ts';
import { mutants2DEdges } from './wrong/2d-edges.ts';
import { mutants2DLog } from './wrong/2d-log.ts';
import { mutants2DPairs } from './wrong/2d-pairs.ts';
import { mutants2DSending } from './wrong/2d-sending.ts';
import { mutants2DSnapshots } from './wrong/2d-snapshots.ts';
import { mutants2EChanges } from './wrong/2e-changes.ts';
import { mutants2ECorners } from './wrong/2e-corners.ts';
import { mutants2EMajorities } from './wrong/2e-majorities.ts';
import { mutants2EPairs } from './wrong/2e-pairs.ts';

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
