/** The commands for students and instructors, which work without the reference. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { addClass } from './class.ts';
import { addCluster } from './cluster.ts';
import { addConvert } from './convert.ts';
import { addCourse } from './course.ts';
import { addDebug } from './debug.ts';
import { addDoctor } from './doctor.ts';
import { addExplain } from './explain.ts';
import { addGrade } from './grade.ts';
import { addHint } from './hint.ts';
import { addInit } from './init.ts';
import { addKit } from './kit.ts';
import { addLab, type OpenLabs } from './lab.ts';
import { addPack } from './pack.ts';
import { addPlay } from './play.ts';
import { addReplay } from './replay.ts';
import { addSearch } from './search.ts';
import { addTorture } from './torture.ts';

export function addUserCommands(program: CommandUnknownOpts, openLabs?: OpenLabs): void {
  program.commandsGroup('Students:');
  addInit(program);
  addLab(program, openLabs);
  addHint(program);
  addDebug(program);
  addGrade(program);
  addPack(program);
  addSearch(program);
  addPlay(program);
  addCluster(program);
  addTorture(program);
  addReplay(program);
  addExplain(program);
  program.commandsGroup('Instructors:');
  addCourse(program);
  addClass(program);
  addConvert(program);
  addKit(program);
  addDoctor(program);
}
