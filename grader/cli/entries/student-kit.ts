/** `raft-lab` in the students' folder. */
import { addCluster } from '../cluster.ts';
import { emptyProgram, run } from '../command-line.ts';
import { addConvert } from '../convert.ts';
import { addDoctor } from '../doctor.ts';
import { addExplain } from '../explain.ts';
import { addGrade } from '../grade.ts';
import { addHint } from '../hint.ts';
import { addLab } from '../lab.ts';
import { addPlay } from '../play.ts';
import { addReplay } from '../replay.ts';
import { addSearch } from '../search.ts';
import { addTorture } from '../torture.ts';

const program = emptyProgram();
addLab(program);
addHint(program);
addGrade(program);
addSearch(program);
addPlay(program);
addCluster(program);
addTorture(program);
addReplay(program);
addExplain(program);
addConvert(program);
addDoctor(program);
await run(program);
