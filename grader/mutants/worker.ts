/** A worker thread that grades one mutant or variant after the other. */
import { parentPort, workerData } from 'node:worker_threads';
import { allLabs } from '../../labs/optional.ts';
import { compiledOnce } from '../conformance/spec-query.ts';
import { type GradingPlan, playGradings } from './gradings.ts';

const specification = compiledOnce(workerData);

parentPort?.on('message', (plan: GradingPlan) => {
  parentPort?.postMessage(playGradings(plan, allLabs, specification));
});
