import { describe, expect, it } from 'vitest';
import { readClassList } from '../lists/read-list.ts';
import { findCohort } from './cohort.ts';
import { withClassList } from './list-match.ts';
import { type Files, onDisk, raft, under, zip } from './shapes.test-helper.ts';

/** Returns the logins of each submission with the number of its attempts, and the remarks. */
async function loginsIn(files: Files, csv: string) {
  const list = readClassList(Buffer.from(csv), 'list.csv').map(({ person }) => person);
  const found = await findCohort({ folder: onDisk(files), list, attempt: 'last' });
  found.close();
  const logins = Object.fromEntries(
    found.submissions.map(({ id, people, attempts }) => [
      id,
      [...people.map(({ login }) => login), attempts.length],
    ]),
  );
  return { logins, remarks: found.remarks };
}

it('the staff on a class list gets no grade', async () => {
  const csv = 'login,Role\nada,Instructor\nbo,Student\ncleo,TA\ndan,Guest student\neve,';
  const { logins } = await loginsIn(under('lab-raft-bo-1', raft('b')), csv);
  expect(Object.values(logins).sort()).toEqual([
    ['bo', 1],
    ['dan', 0],
    ['eve', 0],
  ]);
});

it('a date in a name is not a number of Canvas', async () => {
  const { logins } = await loginsIn({ 'bo_2026_11_30.zip': zip(raft('b')) }, 'login\nbo');
  expect(Object.values(logins)).toEqual([['bo', 1]]);
});

it('a student does not get the submission of somebody with the same name in Canvas', async () => {
  const files = { 'libo_9_10_raft.zip': zip(raft('b')) };
  const { remarks } = await loginsIn(files, 'Student,ID\n"Li, Bo",2');
  expect(remarks).toEqual(['Not on the class list: libo_9.']);
  expect((await loginsIn(files, 'Student,ID\n"Li, Bo",9.0')).remarks).toEqual([]);
});

describe('a file that was named by hand', () => {
  const list = 'name,login\nRobert Smith,rsmith\nBob Cole,bob\nKim Lou,kl\nAnn Ames,ann';
  const handIn = (name: string) => loginsIn({ [`${name}.zip`]: zip(raft('a')) }, list);

  it('does not count for a student if it also has the name of another', async () => {
    const { logins, remarks } = await handIn('Bob Smith');
    expect(logins['bob']).toEqual(['bob', 0]);
    expect(remarks).toEqual(['Not on the class list: Bob Smith.']);
  });

  it('is named in a remark if it has a strange word', async () => {
    expect((await handIn('Bob Jones')).remarks).toEqual([
      'Matched by a part of the name, so these get no grade; rename each to the login of its student, or remove it: Bob Jones → Bob Cole.',
    ]);
    expect((await handIn('bob_lab2a_final (1)')).remarks).toEqual([]);
  });

  it("counts for a student whose login it has, even beside another's first name", async () => {
    expect((await handIn('rsmith_Kim')).logins['rsmith_Kim']).toEqual(['rsmith', 1]);
  });

  it('can join two students with underscores', async () => {
    expect((await handIn('bob_and_ann')).logins['bob_and_ann']).toEqual(['bob', 'ann', 1]);
  });
});

it("a student on Moodle's worksheet does not vanish behind somebody with the same name", async () => {
  const files = {
    ...under('Wei Wang_104_assignsubmission_file_', raft('w')),
    ...under('Ann Ames_106_assignsubmission_file_', raft('a')),
  };
  const csv = 'Identifier,Full name\nParticipant 105,Wei Wang\nParticipant 106,Ann Ames';
  const { logins, remarks } = await loginsIn(files, csv);
  expect(Object.keys(logins)).toEqual(['Ann Ames_106', 'Wei Wang_104', 'Wei Wang_105']);
  expect(remarks).toEqual(['Not on the class list: Wei Wang_104.']);
});

it.each([
  [
    'Kennung,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Bestwertung,Änderbar,Abgabe,Bewertet',
    'Teilnehmer/in',
  ],
  [
    'Identifiant,Nom complet,Adresse de courriel,Statut,Note,Note maximale,Modifiable,Remis,Évalué',
    'Participant ',
  ],
  ['标识符,全名,电子邮件地址,状态,成绩,最高分,可以更改,最后修改,最后评分', '参与者 '],
])("Moodle's worksheet is read in any language: %s", (head, participant) => {
  const csv = [
    head,
    `${participant}101,Ada Lovelace,ada@example.edu,x,,"12,50",x,"1. Dezember 2026, 15:00",-`,
    `${participant}102,Bo Li,bo@example.edu,y,,"12,50",x,-,-`,
  ].join('\n');
  expect(readClassList(Buffer.from(csv), '')).toEqual([
    {
      person: { name: 'Ada Lovelace', email: 'ada@example.edu', moodle: '101' },
      submitted: '1. Dezember 2026, 15:00',
    },
    { person: { name: 'Bo Li', email: 'bo@example.edu', moodle: '102' }, submitted: null },
  ]);
});

it("students with the same advisor's address are different people", async () => {
  const csv = 'Name,Login,Advisor\nAnn,ann,prof@example.edu\nCy,cy,prof@example.edu';
  expect((await loginsIn(under('ann', raft('a')), csv)).logins).toEqual({
    ann: ['ann', 1],
    cy: ['cy', 0],
  });
});

it('two students with the same name and no ids both get a row', async () => {
  const { logins } = await loginsIn(
    under('Ann Ames', raft('a')),
    'name\nAnn Ames\nWei Wang\nWei Wang',
  );
  expect(Object.keys(logins)).toEqual(['Ann Ames', 'Wei Wang', 'Wei Wang (2)']);
});

it('a login in the name of a folder tells namesakes apart', async () => {
  const files = { ...under('Li_Bo_bl1_7002', raft('a')), ...under('Li_Bo_bl2_7003', raft('b')) };
  const { logins } = await loginsIn(files, 'Nachname;Vorname;Benutzername\nLi;Bo;bl1\nLi;Bo;bl2');
  expect(logins).toEqual({ Li_Bo_bl1_7002: ['bl1', 1], Li_Bo_bl2_7003: ['bl2', 1] });
});

it('two namesakes in an export do not become the one on the list', async () => {
  const files = {
    ...under('Bo Li_104_assignsubmission_file_', raft('a')),
    ...under('Bo Li_105_assignsubmission_file_', raft('b')),
  };
  const { remarks } = await loginsIn(files, 'name,login\nBo Li,bl');
  expect(remarks).toContain('Not on the class list: Bo Li_104, Bo Li_105.');
});

it('two submissions of one student are named before the grading', async () => {
  const files = { 'bo.zip': zip(raft('a')), 'lab-bo-final.zip': zip(raft('b')) };
  const { remarks } = await loginsIn(files, 'login\nbo');
  expect(remarks).toEqual([
    'Several submissions from the same student; keep only one: bo + lab-bo-final.',
  ]);
});

it('the worksheet of another assignment does not change a participant number', async () => {
  const folder = onDisk(under('Bo Li_202_assignsubmission_file_', raft('b')));
  const list = [{ name: 'Bo Li', moodle: '102' }];
  const { submissions, close } = await findCohort({ folder, list, attempt: 'last' });
  close();
  expect(submissions.map(({ people }) => people)).toEqual([[{ name: 'Bo Li', moodle: '202' }]]);
});

describe('a class list finds', () => {
  it('people in names that somebody typed or a browser changed', async () => {
    const files = {
      'Ada Lovelace - raft.zip': zip(raft('a')),
      'lab-raft-bo-li-main.zip': zip(raft('b')),
      'Quist_Cleo_lab2.zip': zip(raft('c')),
      'dan+eve.zip': zip(raft('d')),
      'dan_bo.zip': zip(raft('d')),
    };
    const csv = `name,login
Ada Lovelace,al
Bo Li,bo-li
Bo Zhou,bo
"Quist, Cleo",cq
Dan,dan
Eve,eve
`;
    const { logins, remarks } = await loginsIn(files, csv);
    expect(logins).toEqual({
      'Ada Lovelace - raft': ['al', 1],
      'lab-raft-bo-li-main': ['bo-li', 1],
      bo: ['bo', 0],
      Quist_Cleo_lab2: ['cq', 1],
      'dan+eve': ['dan', 'eve', 1],
      // Two people could have this name, so somebody has to look.
      dan_bo: [1],
    });
    expect(remarks).toEqual(['Not on the class list: dan_bo.']);
  });

  it('all members of a group, even if only one of them handed in', async () => {
    const files = {
      'group1_99_10_raft.zip': zip(raft('a')),
      ...under('lab-raft-blue', raft('b')),
      ...under('fay', raft('f')),
    };
    const csv = `name,canvas_user_id,login_id,group_name
Ada,1,ada,Group 1
Bo,2,bo,Group 1
Cleo,3,cleo,blue
Dan,4,dan,blue
Eve,5,eve,7
Fay,6,fay,7
Gus,7,gus,
`;
    const { logins, remarks } = await loginsIn(files, csv);
    expect(logins).toEqual({
      group1_99: ['ada', 'bo', 1],
      'lab-raft-blue': ['cleo', 'dan', 1],
      fay: ['fay', 'eve', 1],
      gus_7: ['gus', 0],
    });
    expect(remarks).toEqual(["Group members who get the points of a partner's submission: eve_5."]);
  });

  it.each(['team 11', 'Team11', 'Team\u00a011', 'Team 11.'])(
    'a partner whose group is spelled %s',
    async (group) => {
      const csv = `login,group\nada,Team 11\nbo,${group}\ncleo,Team 1.1\ndan,Team 1  1\n`;
      const { logins } = await loginsIn(under('ada', raft('a')), csv);
      expect(logins).toEqual({ ada: ['ada', 'bo', 1], cleo: ['cleo', 0], dan: ['dan', 0] });
    },
  );

  it.each(['ada', 'monday-adda'])('nobody else in the tutorial of %s', async (name) => {
    const rows = ['ada', 'bo', 'cleo', 'dan', 'eve', 'fay'].map((login) => `${login},Monday\n`);
    const { logins, remarks } = await loginsIn(
      under(name, raft('a')),
      `login,group\n${rows.join('')}`,
    );
    expect(logins).toMatchObject({ bo: ['bo', 0], fay: ['fay', 0] });
    expect(remarks).toContain(
      "Groups with more than 5 members do not share one member's points: Monday.",
    );
  });

  it.each(['ada', 'red'])('each member of %s once, even with two rows', async (name) => {
    const csv = `login,group\n${'ada,Red\nbo,Red\ncleo,Red\n'.repeat(2)}`;
    const { logins } = await loginsIn(under(name, raft('a')), csv);
    expect(logins).toEqual({ [name]: ['ada', 'bo', 'cleo', 1] });
  });

  it('no group in the name of a person who is not on the list', async () => {
    const files = under('Anna Red_99_assignsubmission_file_', raft('a'));
    const { logins, remarks } = await loginsIn(files, 'name,login,group\nBo,bo,Red\n');
    expect(logins).toEqual({ 'Anna Red_99': [undefined, 1], bo: ['bo', 0] });
    expect(remarks).toEqual(['Not on the class list: Anna Red_99.']);
  });
});

describe('a record that names two students', () => {
  it('counts for neither, and the remarks name both', async () => {
    const files = { 'libo_7_10_raft.zip': zip(raft('b')) };
    const { remarks } = await loginsIn(files, 'Student,ID\n"Li, Bo",2\n"Ames, Ann",7');
    expect(remarks).toEqual([
      expect.stringMatching(
        /^libo_7 .* names several students .*: Ames, Ann \| 7 and Li, Bo \| 2\. /,
      ),
    ]);
  });

  it.each([[[]], [[{ login: 'cy' }]]])('marks both as contested, beside %j', (partners) => {
    const list = [{ login: 'ada', student: '1' }, { login: 'bob', student: '2' }, ...partners];
    const people = [{ login: 'bob', student: '1' }, ...partners];
    const { submissions } = withClassList([{ id: 'work', people, attempts: [] }], list);
    const contested = submissions.filter(({ match }) => match === 'contested');
    expect(contested.map(({ id }) => id)).toEqual(['ada', 'bob']);
  });
});
