/** `raft-lab course`: writes and checks the course file. */
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { COURSE_FILES } from '../course/course.ts';
import { UsageError } from './command-line.ts';
import { print } from './common/terminal.ts';

export function addCourse(program: CommandUnknownOpts): void {
  const group = program
    .command('course')
    .description('Set weights, due dates and private scenarios in a file.');
  addInit(group);
}

function addInit(group: CommandUnknownOpts): void {
  group
    .command('init')
    .description('Write a commented course file, which changes nothing until you edit it.')
    .argument('[file]', 'new file; its schema for editors is written beside it', COURSE_FILES[0])
    .addHelpText(
      'after',
      '\nExample:\n  npx raft-lab course init\n\ndocs/course-file.md describes the file.',
    )
    .action(async (named) => {
      const { labs } = await import('../../labs/index.ts');
      const { exampleCourse, SCHEMA_FILE, schemaText } = await import('../course/example.ts');
      const file = /\.ya?ml$/i.test(named) ? named : join(named, COURSE_FILES[0]);
      const folder = dirname(file);
      const usual = COURSE_FILES.map((name) => join(folder, name));
      const taken = (usual.includes(join(file)) ? usual : [file]).find((one) => existsSync(one));
      if (taken !== undefined) {
        throw new UsageError(`${taken} already exists. Edit it, or name another file.`);
      }
      await mkdir(folder, { recursive: true });
      await writeFile(file, exampleCourse(labs), { flag: 'wx' });
      const schema = join(folder, SCHEMA_FILE);
      if (!existsSync(schema)) await writeFile(schema, schemaText());
      print([`Wrote ${file}. Edit it, and then run: npx raft-lab course check`]);
    });
}
