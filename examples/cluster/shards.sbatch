#!/bin/bash
# One task of a Slurm job array: the shard whose number is the task's. Submit it as
#   sbatch --array=1-K shards.sbatch N F K FOLDER
# At its time limit, or when it is preempted, a task is sent SIGTERM and writes down how far it has come; --resume goes on from there.
#SBATCH --job-name=sameview
#SBATCH --cpus-per-task=1
#SBATCH --mem=250M
#SBATCH --time=1:00:00
#SBATCH --requeue
#SBATCH --open-mode=append
#SBATCH --output=sameview-%A-%a.log
exec sameview check -n "$1" -f "$2" --strategy textbook --shard "$SLURM_ARRAY_TASK_ID/$3" --resume --result "$4/$SLURM_ARRAY_TASK_ID.json"
