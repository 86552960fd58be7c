/** What a column's heading says about its content, in the words of learning platforms and forms. */

const oneOf = (...words: string[]): RegExp => new RegExp(`^(?:${words.join('|')})$`, 'u')
const holding = (...words: string[]): RegExp =>
  new RegExp(`(?<!\\p{L})(?:${words.join('|')})(?!\\p{L})`, 'u')

const NAME = 'names?|noms?|nombres?|nome|naam|namn|navn|nimi|imię'
const PATTERNS = {
  full: oneOf(
    "((full|student['’]?s?|first and last|display|participant) ?)?name|student|participant",
    'vollständiger name|nom complet|(nombre|nome) completo|(volledige )?naam|namn|navn|фио|姓名|氏名|名前|이름',
  ),
  first: oneOf(
    '(first|given|fore) ?names?|vorname|prénom|nombre|nome|voornaam|förnamn|imię|имя|名',
  ),
  last: oneOf(
    '(last|family|sur) ?name|nachname|familienname|nom|nom de famille|apellidos?|apellido\\(s\\)|cognome',
    'sobrenome|apelido|achternaam|efternamn|nazwisko|фамилия|姓',
  ),
  id: oneOf(
    '((student|user|sis|sis user|login|candidate|registration|matriculation|roll|org ?defined) ?)?(id|number|no|nr|id ?number)',
    'user ?name|login|net ?id|identifier|identifiant|identificador|identificativo|kennung|matrikel(nummer| ?nr)?|matr[ií]cula|matricola',
    "studentnummer|id nummer|numéro (d['’])?(étudiant|identification)|número de (id|identificação)|nombre de usuario|学号|学籍番号",
  ),
  mail: oneOf(
    'e ?mail( ?address| ?adresse| ?adres)?|mail|(adresse|endereço|dirección|indirizzo)( de)? (e ?mail|courriel|correo)',
  ),
  /** Less certain than `full`: “Name and surname”. */
  mentionsName: holding(NAME, 'surname', 'nachname'),
  mentionsId: holding('(student|university|campus|matriculation|registration) (id|number|no)'),
  /** “Team name” is no student's name. */
  otherThing: holding(
    'user|file|group|team|course|section|assignment|quiz|test|exercise|challenge|scenario|teacher|tutor|marker|grader|partner',
    "partner['’]s|usuario|usuário|utilisateur|utente|groupe|grupo",
  ),
  answer: /(?<!\bno )\b(links?|url|answer|solution|submission|response|online text|lien|enlace)\b/,
  /** Holds answers even if every cell is empty. */
  onlyAnswer: oneOf(
    '(link|url|answer|response)( \\d+)?|online text|texto (online|en línea)|texte en ligne|texteingabe online',
  ),
  /** Written by the teacher. */
  feedback: holding(
    'feedback\\p{L}*|rückmeldung|retroalimentación|rétroaction|(right|correct|model|sample|reference) (answer|solution|link)',
    "musterlösung|richtige antwort|(teacher|instructor|marker|grader|tutor)(['’]?s)? (comments?|notes?|link|solution)|grading notes",
  ),
  /** Less likely than another column to hold the answer. */
  aside:
    /^(question|frage|pregunta|questão|task)( text| \d+)?$|comment|comentari|comentári|kommentar|remark|^notes?$/,
  attempt: oneOf('(attempt|versuch|tentative|intento|tentativa|poging)( number| no| #)?'),
  time: holding(
    'timestamp|submitted|completed|completion time|(submission|attempt) (date|time)|^(date|time)$|last modified|zeitstempel|horodateur',
    'marca temporal|carimbo de data',
  ),
}
export type HeadingKind = keyof typeof PATTERNS

/** A form exports its questions as headings: “2. What is your name? (required)” is “name”. */
const plainHeading = (cell: string): string =>
  cell
    .slice(0, 300)
    .normalize()
    .toLowerCase()
    .replace(/(https?:|#s=)\S+/g, '')
    .replace(/[\s_:*-]+/g, ' ')
    .trim()
    .replace(/^(\d+[.)]? )?(please )?((what is|what['’]s|enter|type|write) )?(your )?/, '')
    .replace(/[?.]?( \(.*\))?[?.]?$/, '')

export function says(cell: string, ...kinds: HeadingKind[]): boolean {
  const heading = plainHeading(cell)
  return kinds.some((kind) => PATTERNS[kind].test(heading))
}

/** Whether the cell is certainly the heading of names or ids. */
export const isHeading = (cell: string): boolean =>
  !/https?:|#s=/.test(cell) && says(cell, 'full', 'first', 'last', 'id', 'mail')
