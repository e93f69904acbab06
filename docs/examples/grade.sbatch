#!/bin/bash
# Grades the folder submissions in four parts, as an array job of Slurm. See docs/teachers/scaling.md.
# Slurm shows a task as failed after exit code 3, which only means that some uploads could not be read.
#SBATCH --job-name=raft-labs
#SBATCH --array=1-4
#SBATCH --cpus-per-task=2
#SBATCH --mem=4G
#SBATCH --time=02:00:00
part="$SLURM_ARRAY_TASK_ID"
raft-lab class grade submissions --shard "$part/4" --out "results-$part" --jobs "$SLURM_CPUS_PER_TASK" --resume
