/** The players of `raft-lab lab` for labs that judge a TLA+ module. */

import { readModule } from '../../grade/module-file.ts';
import { ModuleJudge } from '../../grade/module-judge.ts';
import { modulePlayer } from '../../round/module-player.ts';
import type { JobPlayer, JobPlayers } from '../../round/player.ts';
import type { Lab } from '../../run/lab.ts';

/**
 * Gives the jobs of each lab with a module to a judge, and all other jobs to the players of the Raft.
 *
 * @param rafts - `null` if no selected lab plays a Raft. Then its files are not even compiled.
 */
export function withModules(labs: readonly Lab[], rafts: JobPlayers | null): JobPlayers {
  const judge = new ModuleJudge();
  return {
    async open(folder, signal) {
      const raft = await rafts?.open(folder, signal);
      const players = new Map<string, JobPlayer>();
      for (const lab of labs) {
        if (lab.module === undefined) continue;
        const module = await readModule(folder, lab.module);
        const player = modulePlayer(lab, (scenario, record) =>
          judge.judge(module, scenario, { record, signal }),
        );
        players.set(lab.id, player);
      }
      return {
        size: raft?.size ?? 1,
        do(job, urgent) {
          const player = players.get(job.lab) ?? raft;
          if (player === undefined) throw new Error(`lab ${job.lab} has no player`);
          return player.do(job, urgent);
        },
      };
    },
    close() {
      judge.close();
      rafts?.close();
    },
  };
}
