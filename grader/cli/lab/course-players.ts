/** The players of `raft-lab lab` for all labs of a course, whatever file they judge. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { descriptionOf, withoutService } from '../../grade/jobs.ts';
import { readModule } from '../../grade/module-file.ts';
import { ModuleJudge } from '../../grade/module-judge.ts';
import { type ExerciseJudge, modulePlayer } from '../../round/module-player.ts';
import type { JobPlayer, JobPlayers } from '../../round/player.ts';
import { type Lab, moduleOf, SERVICE_FILE, serviceLabs } from '../../run/lab.ts';

/**
 * Gives the jobs of each lab with a module to a judge, and all other jobs to the players of code.
 *
 * @param start - Starts the players of code. It is called when the first round needs them.
 */
export function coursePlayers(labs: readonly Lab[], start: () => Promise<JobPlayers>): JobPlayers {
  const judge = new ModuleJudge();
  let starting: Promise<JobPlayers> | null = null;
  let started: JobPlayers | null = null;
  return {
    async open(folder, signal, wanted = []) {
      const hasService = existsSync(join(folder, SERVICE_FILE));
      const mains = wanted.filter((main) => hasService || main !== SERVICE_FILE);
      if (mains.length > 0) {
        starting ??= start();
        started = await starting;
      }
      const code = mains.length > 0 ? await started?.open(folder, signal, mains) : undefined;
      const players = new Map<string, JobPlayer>();
      for (const lab of hasService ? [] : serviceLabs(labs)) {
        players.set(lab.id, modulePlayer(lab, notBegun));
      }
      for (const lab of labs) {
        const name = moduleOf(lab);
        if (name === null) continue;
        const module = await readModule(folder, name);
        const player = modulePlayer(lab, (scenario, record) =>
          judge.judge(module, scenario, { record, signal }),
        );
        players.set(lab.id, player);
      }
      return {
        size: code?.size ?? 1,
        do(job, urgent) {
          const player = players.get(job.lab) ?? code;
          if (player === undefined) throw new Error(`lab ${job.lab} has no player`);
          return player.do(job, urgent);
        },
      };
    },
    close() {
      judge.close();
      started?.close();
    },
  };
}

const notBegun: ExerciseJudge = async ({ id }) =>
  descriptionOf(withoutService({ scenario: id, seed: 1 }));
