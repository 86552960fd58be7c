/**
 * Which fields of a teacher's work students get. The compiler asks for each new field here, and one that is not named is left out.
 * What depends on more than the field, such as a skipped page, is removed before these tables apply.
 */
import type {
  AnnotatedChallenge,
  AnnotatedRun,
  AnnotatedStep,
  Annotation,
} from '../../scenario/document/schema/annotation-schema.ts'
import type { LecturePart, OwnLecture, PageWords } from './lecture.ts'
import type { LinkState, OwnScenario } from './state.ts'
import type { Disclosure } from './students-steps.ts'

/** A public field is public with all that it holds. A note is public only if the teacher has chosen so. */
type Visibility = 'public' | 'private' | 'note'

type ItemOf<Value> = Value extends readonly (infer Item)[] ? Item : Value

/** A field that holds an object, or a list of them, may have a table of its own. */
type Fields<Value> = {
  readonly [Key in keyof Required<Value>]: Visibility | TableOf<ItemOf<NonNullable<Value[Key]>>>
}
type TableOf<Value> = Value extends object ? Fields<Value> : never

interface Table {
  readonly [key: string]: Visibility | Table
}

function reduced(value: unknown, table: Table, disclosure: Disclosure): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) {
    const items = value.map((item) => reduced(item, table, disclosure))
    return items.every((item, i) => item === value[i]) ? value : items
  }
  const all = Object.entries(value)
  const kept = all.flatMap(([key, field]): [string, unknown][] => {
    const rule = table[key]
    if (typeof rule === 'object') return [[key, reduced(field, rule, disclosure)]]
    return rule === 'public' || (rule === 'note' && disclosure.hasNotes) ? [[key, field]] : []
  })
  const isWhole = all.every(([key, field], i) => key === kept[i]?.[0] && field === kept[i][1])
  return isWhole ? value : Object.fromEntries(kept)
}

/** Returns `value` itself if there is nothing to leave out. */
export const publicPart = <Value extends object>(
  value: Value,
  table: Table,
  disclosure: Disclosure,
): Value => reduced(value, table, disclosure) as Value

/** A step keeps these even if it is skipped, as long as another page borrows its picture. */
export const STEP_PICTURE = {
  id: 'public',
  time: 'public',
  highlight: 'public',
  tab: 'public',
  figure: 'public',
  beside: 'public',
  from: 'public',
  machines: 'public',
  messages: 'public',
  inside: 'public',
  topic: 'public',
  rulePart: 'public',
  hidesCards: 'public',
  hidesNetwork: 'public',
  isToScale: 'public',
  run: 'public',
  compare: 'public',
  events: {
    time: 'public',
    delay: 'public',
    sentence: 'public',
    sender: 'public',
    repeats: 'public',
    history: 'public',
  },
  needsCheck: 'public',
} as const

/** The page judges a question, so its answer is public. */
export const STEP = {
  ...STEP_PICTURE,
  title: 'public',
  text: 'public',
  note: 'note',
  question: {
    text: 'public',
    metric: 'public',
    variable: 'public',
    invariant: 'public',
    correct: 'public',
    until: 'public',
    choices: { text: 'public', is: 'public', value: 'public', feedback: 'public' },
    because: 'public',
  },
  ties: { sentence: 'public', time: 'public', highlight: 'public' },
} satisfies Fields<AnnotatedStep>

/** In the schema's order, which a decoded link has, so that the author's page and every link give the same students' link. */
export const CHALLENGE = {
  id: 'private',
  purpose: 'public',
  trial: 'private',
  goal: 'public',
  hint: 'public',
  showMe: 'public',
  faults: 'public',
  actions: 'public',
  violates: 'public',
  orAssumptionFails: 'public',
  metric: 'public',
  is: 'public',
  value: 'public',
  fixesSeed: 'public',
  // `challengeForStudents` removes that of a challenge for credit.
  explanation: 'public',
} satisfies Fields<AnnotatedChallenge>

const RUN = {
  switches: 'public',
  seed: 'public',
  interventions: 'public',
  horizonNs: 'public',
} satisfies Fields<AnnotatedRun>

const ANNOTATION = {
  id: 'public',
  title: 'public',
  steps: STEP,
  takeaway: 'public',
  challenge: CHALLENGE,
  run: RUN,
  runs: { title: 'public', ...RUN },
  takeawayStep: 'public',
  setupEndNs: 'public',
} satisfies Fields<Annotation>

export const PAGE_WORDS = {
  page: 'public',
  title: 'public',
  passages: 'public',
  note: 'note',
  question: {
    text: 'public',
    choices: { text: 'public', feedback: 'public' },
    correct: 'public',
    because: 'public',
  },
  checksum: 'public',
} satisfies Fields<PageWords>

export const PART = {
  title: 'public',
  from: 'public',
  before: 'public',
  skips: 'public',
  isSkipped: 'public',
  words: PAGE_WORDS,
  format: 'public',
  note: 'note',
  // `partForStudents` replaces it with the students' copy.
  link: 'public',
} satisfies Fields<LecturePart>

const LECTURE = {
  id: 'private',
  title: 'public',
  lessons: PART,
  index: 'public',
} satisfies Fields<OwnLecture>

export const SCENARIO = {
  id: 'private',
  title: 'public',
  instructions: 'public',
  // `scenarioForStudents` replaces it with the resolved one.
  text: 'public',
  resolved: { text: 'public', words: 'private', main: 'public', compared: 'public' },
} satisfies Fields<OwnScenario>

export const LINK = {
  inputs: 'public',
  // All that a scenario's file says is public, apart from the answers that `documentForStudents` removes.
  document: 'public',
  edit: 'public',
  isLesson: 'public',
  annotation: ANNOTATION,
  practice: 'public',
  lecture: LECTURE,
  ownScenario: SCENARIO,
  challenge: 'public',
  page: 'public',
  isExact: 'public',
  entersSandbox: 'public',
  cursor: 'public',
  step: 'public',
  answer: 'public',
  main: 'public',
  changes: 'public',
  experiment: 'public',
  isRevealed: 'public',
  showsAccount: 'public',
  watch: 'public',
  demonstration: 'public',
  why: 'public',
  selection: 'public',
  record: 'public',
  selectedIn: 'public',
  view: 'public',
  fingerprint: 'public',
  ignored: 'public',
} satisfies Fields<LinkState>
