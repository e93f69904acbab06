/** The headings that course platforms and instructors give to the columns of a list, in the common languages. */
import { PERSON_FIELDS } from '../formats/person.ts';

/** The fields of a list: those of a person, the parts of a name, the role, and the time of the submission. */
export const LIST_FIELDS = [
  ...PERSON_FIELDS,
  'first',
  'particle',
  'last',
  'last2',
  'role',
  'submitted',
  'clock',
] as const;

export type ListField = (typeof LIST_FIELDS)[number];

/**
 * A field, or one of two more kinds. `id` is a vague heading such as `Student`, whose cells decide the field. `other`
 * is a known heading that says nothing about who the student is, such as `Grade`.
 */
type HeadingKind = ListField | 'id' | 'other';

export interface HeadingMeaning {
  readonly kind: HeadingKind;
  /** If several columns have the same field, the one with the lowest rank is used. */
  readonly rank: number;
}

/** The best headings come first. Case, accents, spaces and punctuation do not matter. */
const HEADINGS: Readonly<Record<HeadingKind, string>> = {
  name: `full name, name, names, sortable name, display name, first name last name, last name first name,
    first and last name, vollständiger Name, Name Vorname, Nachname Vorname, Vorname Nachname, Vor- und Nachname,
    nom complet, nom, nom prénom, prénom nom, nom et prénom, nombre completo, nombre, nombre y apellidos,
    apellidos y nombre, apellidos y nombres, apellidos nombre, nome completo, nome, cognome e nome, nome e cognome,
    nominativo, volledige naam, naam, namn, fullständigt namn, navn, fuldt navn, fullt navn, nimi, koko nimi,
    imię i nazwisko, nazwisko i imię, celé jméno, jméno, név, teljes név, nume, nume complet, ad soyad, adı soyadı,
    tam adı, öğrenci adı soyadı, ime i prezime, vardas pavardė, vārds uzvārds,
    nama, nama lengkap, họ và tên, họ tên, ФИО, полное имя, имя, ПІБ, ім'я, ονοματεπώνυμο, όνομα, 姓名,
    全名, 氏名, 名前, 성명, 이름, الاسم, الاسم الكامل, שם, שם מלא`,
  first: `first name, first names, given name, given names, forename, first, Vorname, Vornamen, prénom, prénoms,
    nombres, primer nombre, primeiro nome, nome próprio, voornaam, roepnaam, förnamn, fornavn, etunimi, etunimet,
    imię, imiona, křestní jméno, keresztnév, utónév, prenume, ad, adı, nama depan, tên, 名, 名字, الاسم الأول,
    שם פרטי, ime, eesnimi, vardas, vārds, voorletters`,
  particle: `tussenvoegsel, tussenvoegsels, voorvoegsel, voorvoegsels, particle, name particle, infix, surname prefix,
    last name prefix, Namenszusatz, Vorsatzwort, particule`,
  last: `last name, surname, family name, last, Nachname, Familienname, nom de famille, apellidos, apellido,
    cognoms, sobrenome, apelido, último nome, cognome, achternaam, efternamn, efternavn, etternavn, sukunimi,
    nazwisko, příjmení, priezvisko, vezetéknév, nume de familie, soyad, soyadı, nama belakang, nama akhir, họ,
    фамилия, прізвище, επώνυμο, επίθετο, 姓, 姓氏, 성, اسم العائلة, الاسم الأخير, שם משפחה,
    prezime, priimek, perekonnanimi, pavardė, uzvārds, primer apellido, apellido paterno, apellido 1, primer cognom`,
  last2:
    'second last name, second surname, segundo apellido, apellido materno, apellido 2, segon cognom',
  login: `username, login, login id, login name, SIS login id, net id, account, Benutzername, Anmeldename,
    Nutzername, Benutzerkennung, Nutzerkennung, nom d'utilisateur, nombre de usuario, usuario, nom d'usuari,
    nome de usuário, nome de utilizador, identificação de usuário, usuário, nome utente, gebruikersnaam,
    användarnamn, brugernavn, brukernavn, käyttäjätunnus, käyttäjänimi, nazwa użytkownika, uživatelské jméno,
    felhasználónév, nume de utilizator, kullanıcı adı, nama pengguna, логин, имя пользователя, логін,
    όνομα χρήστη, 用户名, 帳號, ユーザー名, ユーザ名, 사용자 이름, 아이디, اسم المستخدم, שם משתמש, github, submission,
    usernames, logins, net ids, handle, uniqname, Nutzernamen, Benutzernamen, tunnus, ユーザID`,
  email: `email, email address, mail, E-Mail-Adresse, Mailadresse, courriel, adresse de courriel,
    adresse courriel, adresse email, adresse mail, adresse électronique, correo, correo electrónico,
    dirección de correo, dirección de correo electrónico, correu, adreça electrònica, endereço de email,
    indirizzo email, posta elettronica, e-mailadres, e-post, e-postadress, e-postadresse, sähköposti,
    sähköpostiosoite, e-posta, e-posta adresi, surel, почта, электронная почта, адрес электронной почты,
    електронна пошта, 邮箱, 电子邮件, 电子邮件地址, 電子郵件, メール, メールアドレス, 이메일, 이메일 주소,
    البريد الإلكتروني, דוא"ל, emails, e-posti aadress, el. paštas, e-pasts`,
  student: `SIS user id, student id, student number, student no, student nr, SID, id number, org defined id, SIS id,
    matriculation number, registration number, roll number, roll no, Matrikelnummer, Matrikelnr, Matrikel, Matr-Nr,
    ID-Nummer, numéro d'identification, numéro d'étudiant, numéro étudiant, n° étudiant, matricule, número de ID,
    ID de estudiante, ID del alumno, número de estudiante, matrícula, número de matrícula, número de identificação,
    número de aluno, matricola, codice identificativo, studentnummer, studentennummer, studienummer,
    opiskelijanumero, tunnistenumero, numer albumu, nr albumu, numer indeksu, nr indeksu, numer ID, UČO,
    Neptun kód, öğrenci no, öğrenci numarası, NIM, MSSV, индивидуальный номер, αριθμός μητρώου, 学号, 學號,
    学籍番号, 学生番号, IDナンバー, 학번, الرقم الجامعي, מספר זיהוי`,
  canvas: 'canvas user id, canvas id, canvas',
  moodle: 'moodle',
  id: `id, identifier, roster identifier, user id, uid, identifiant, identificador, identificativo, Kennung,
    student, students, user, learner, participant, Studierende, Teilnehmer, Teilnehmer/in, Benutzer, étudiant,
    estudiante, alumno, aluno, estudante, studente, студент, 学生`,
  group: `team, team name, teams, group, group name, groups, project group, lab group, group number, group no,
    team number, group id, team id, Gruppe, Gruppen, Gruppenname, groupe, groupes, nom du groupe, équipe, binôme,
    grupo, grupos, nombre del grupo, equipo, grup, grups, gruppo, gruppi, groep, groepen, grupp, grupper, ryhmä,
    ryhmät, grupa, grupy, zespół, skupina, skupiny, csoport, kelompok, nhóm, группа, группы, група, ομάδα, 小组,
    分组, グループ, 그룹, المجموعة, קבוצה`,
  role: `role, roles, Rolle, Rollen, rol, papel, papéis, ruolo, ruoli, roller, rooli, rola, роль, роли, 角色,
    ロール, 역할`,
  submitted: `submitted, submitted at, submitted on, submission time, submission date, submission timestamp,
    last modified (submission), last submission, handed in, date submitted, timestamp,
    Abgabe, Abgabezeit, Abgabedatum, abgegeben,
    abgegeben am, letzte Abgabe, Datum der letzten Abgabe, Zeitstempel, Zuletzt geändert (Abgabe),
    date de remise, dernière modification (travail remis), última modificación (entrega),
    remis, horodateur,
    fecha de entrega, entregado, marca temporal, data de envio, data di consegna, ingeleverd, 提交时间, 提出日時,
    datetime, time, date, Zeit, Datum, fecha, data, дата, 日期, 日付, 날짜`,
  clock: 'time of day, Uhrzeit',
  other: `no, nr, number, section, sections, course, course name, course id, status, grade, points, score, notes,
    comment, institution, department, city, country, room, last access, availability, middle name, GitHub id`,
};

/** Returns the letters and digits of a text, in lower case and without accents. */
export function folded(text: string): string {
  // NFKD separates each accent from its letter. Turkish `ı` has no accent to separate.
  const plain = text.normalize('NFKD').toLowerCase().replaceAll('ı', 'i');
  return plain.replace(/[^\p{L}\p{N}]/gu, '');
}

const MEANINGS: ReadonlyMap<string, HeadingMeaning> = new Map(
  [...LIST_FIELDS, 'id' as const, 'other' as const].flatMap((kind) =>
    HEADINGS[kind].split(',').map((text, rank) => [folded(text), { kind, rank }] as const),
  ),
);

/**
 * Words that leave the meaning of a heading as it is. They stand at its start, as in `GitHub username`, at its end, as
 * in `Name of the student`, or in parentheses, as in `Email (university)`.
 */
const QUALIFIER =
  /^(student'?s?|learner|participant|user|your|legal|preferred|primary|official|university|campus|school|git(hub|lab))[ _-]+| (of( the)? student|de l'étudiant|del? (alumno|estudiante)|do aluno)$|\s*\(.*\)$/gi;

/** Parts of longer headings, such as `Institutional e-mail`. Such a heading is used only if there is no better one. */
const PARTS: readonly (readonly [kind: HeadingKind, part: RegExp])[] = [
  ['email', /e-?mail/i],
  ['submitted', /time ?stamp|submi(ssion|tted).*(time|date)/i],
  ['login', /log-?in|user[ _]?name/i],
  ['student', /student.?(id|number)|id.?number|matrikel/i],
  ['first', /first.?name|given.?name/i],
  ['last', /last.?name|surname|family.?name/i],
  ['name', /(member|roster|candidate|pupil|account|person|attendee)('s)?.?name/i],
];

/** Words that make a heading about somebody or something else, such as `Advisor's email` and `Last login`. */
const FOREIGN =
  /advis|parent|guardian|teacher|instructor|tutor|grader|marker|supervisor|partner|last.?log/i;

const HEADING_LENGTH_MAX = 80;

/** Added to the rank for each try that has failed. It is above the rank of every exact heading. */
const LOW_RANK = 1_000;

/**
 * Looks up a heading: first exactly, then without words such as `Student`, and last by a part. Each later try has a
 * worse rank. Returns `null` for an unknown heading.
 */
export function meaningOf(heading: string): HeadingMeaning | null {
  if (heading.length > HEADING_LENGTH_MAX || heading.includes('@')) return null;
  const exact = MEANINGS.get(folded(heading));
  if (exact !== undefined) return exact;
  if (FOREIGN.test(heading)) return null;
  const near = MEANINGS.get(folded(heading.replace(QUALIFIER, '')));
  if (near !== undefined) return { kind: near.kind, rank: LOW_RANK + near.rank };
  const [kind] = PARTS.find(([, part]) => part.test(heading)) ?? [];
  return kind === undefined ? null : { kind, rank: 2 * LOW_RANK };
}
