/** Records a teacher's lessons and their drafts, and a lecture as its links, its file and the browser's storage. */
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { Annotation } from '../../../scenario/document/schema/annotation-schema.ts'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { twoMachines } from '../../../scenario/document/templates/two-machines.ts'
import { exercises, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { linkOfPart } from '../../../sharing/links/lecture-pages.ts'
import { press } from '../../../ui/experimenting/sandbox/pressing.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { linkToPractice } from '../../../ui/store/links/plain-links.ts'
import { finishDraft } from '../../../ui/store/story/annotating.ts'
import { lectureText } from '../../../ui/teaching/lecture/lecture-file.ts'
import { rowsOfSteps, stepsOfExplanation } from '../../../ui/teaching/lecture/new-steps.ts'
import { testPage } from '../../page/page.ts'
import { pageAt } from '../screen-facts.ts'
import { openFile } from '../sections.ts'
import { lecturePart, teachersPages } from '../teaching-facts.ts'
import { linkTo, withFaults } from './links.ts'
import { stubStorage } from './work.ts'

const MS = 1e6
const choice = (text: string, value = '') => ({ text, is: '=', value }) as const
export const CRASH = { time: 120 * MS, action: 'crash', target: 'C' } as const
const USUAL_RUN = { switches: {}, seed: 1, interventions: [] }

interface Draft {
  readonly scenario: string
  readonly actions: readonly string[]
  readonly annotation: Annotation
}

const DRAFTS: readonly Draft[] = [
  {
    scenario: 'two-phase-commit',
    actions: ['120ms:crash:C'],
    annotation: {
      title: 'A fault, a tie and two questions',
      steps: [
        {
          time: 100 * MS,
          from: 10 * MS,
          title: 'The vote',
          text: 'C asks <b>everybody</b>. They vote “yes”.',
          note: 'Ask who knows the outcome.\n\nThen wait.',
          highlight: 'C, PREPARE',
          ties: [{ sentence: 1, time: 95 * MS, highlight: 'P1' }],
          tab: 'diagram',
          figure: 'sequence',
          beside: 'lock-table',
          question: {
            text: 'In which state does a participant end?',
            metric: 'participantState',
            choices: [choice('Committed', 'committed'), choice('In doubt', 'in-doubt')],
            because: 'Only C knew the outcome.',
          },
        },
        {
          time: 300 * MS,
          title: 'The wait',
          text: 'Nobody can decide.',
          tab: 'timeline',
          machines: 'C, P1',
          question: {
            text: 'May P1 abort?',
            correct: 1,
            choices: [{ ...choice('Yes'), feedback: 'It has **promised**.' }, choice('No')],
            because: 'C may have committed.',
          },
        },
      ],
      takeaway: 'Two-phase commit blocks.',
      takeawayStep: 1,
    },
  },
  {
    scenario: 'two-phase-commit',
    actions: [],
    annotation: {
      title: 'Two runs',
      runs: [
        { ...USUAL_RUN, title: 'No fault' },
        { ...USUAL_RUN, title: 'C crashes', interventions: [CRASH] },
      ],
      steps: [
        { time: 150 * MS, run: 0, title: 'Without a fault', text: 'All commit.' },
        { time: 200 * MS, run: 1, title: 'With a crash', text: 'All wait.', hidesCards: true },
        { time: 200 * MS, run: 0, compare: 1, title: 'Both', text: 'They part at the crash.' },
      ],
      takeaway: 'One crash is enough.',
    },
  },
  {
    scenario: 'paxos',
    actions: ['1ms:crash:A1'],
    annotation: {
      title: 'A Python protocol',
      steps: [{ time: 20 * MS, title: 'A majority', text: 'Two acceptors are enough.' }],
      takeaway: 'A minority may fail.',
    },
  },
  {
    scenario: 'whole-system',
    actions: ['1s:type:W1:primes 200000 @ P2 &', '2s:type:W1:jobs'],
    annotation: {
      title: 'Typed commands',
      steps: [{ time: 1900 * MS, title: 'A job', text: 'It runs on P2.', tab: 'timeline' }],
      takeaway: 'The pool does the work.',
    },
  },
]

export const CHALLENGE: Draft = {
  scenario: 'two-phase-commit',
  actions: ['120ms:crash:C'],
  annotation: {
    title: 'A challenge',
    steps: [],
    takeaway: '',
    challenge: {
      goal: 'Block the participants.',
      hint: 'Who decides?',
      faults: 1,
      actions: ['crash'],
      metric: 'participantState',
      is: '=',
      value: 'in-doubt',
    },
  },
}

export async function linksOf({ scenario, actions, annotation }: Draft) {
  const document = libraryDocument(scenario)
  const parameters = scenario === 'whole-system' ? document.sessionParameters : {}
  const inputs = withFaults({ ...defaultInputs(document), parameters }, actions)
  // The page writes no draft of steps any more. It opens one as its lesson, and only a challenge has to be finished.
  const draft = linkTo(inputs, { annotation })
  const { store, state, act } = await pageAt(draft, testPage())
  await act(() => {
    if (!finishDraft(store)) throw new Error(`${annotation.title}: ${state().notice.sentence}`)
  })
  return { draft, lesson: linkOf(state()) }
}

export async function recordAnnotations(): Promise<object[]> {
  const recorded = []
  for (const each of DRAFTS) {
    const { scenario, annotation } = each
    const links = await linksOf(each)
    const pages = await teachersPages(await pageAt(links.lesson, testPage()))
    const { revision } = libraryDocument(scenario)
    recorded.push({ name: annotation.title, scenario, revision, annotation, ...links, pages })
  }
  return recorded
}

/** One link of each kind that a lecture can hold. */
async function* lectureLinks(): AsyncGenerator<string> {
  const { store, state, act, open } = testPage()
  await open(libraryDocument('lost-reply'))
  yield linkOf(state())
  for (const draft of [DRAFTS[0], DRAFTS[1], CHALLENGE]) yield (await linksOf(draft)).lesson
  await open(libraryDocument('two-phase-commit'))
  await act(({ intervene }) => intervene(CRASH))
  yield linkOf(state())
  const [{ part }] = await rowsOfSteps(state(), stepsOfExplanation(state()))
  yield linkOfPart(part)
  await act(({ compare }) => compare())
  yield linkOf(state())
  await open(libraryDocument('first-reply'), { entersSandbox: true })
  await act(() => press(store, 0))
  yield linkOf(state())
  await open(openFile({ text: twoMachines }), { authored: true })
  yield linkOf(state())
  yield linkOf((await pageAt(linkToPractice(libraryDocument('paxos')), testPage())).state())
  yield linkTo(defaultInputs(exercises[0]))
}

export async function recordLectures(): Promise<object[]> {
  const [localStorage, sessionStorage] = ['localStorage', 'sessionStorage'].map(stubStorage)
  // This module reads the storage as it loads.
  const { keepLecture, useLecture } = await import('../../../ui/teaching/lecture/stored-lecture.ts')
  const { lectureOfLinks } = await import('../../../ui/teaching/lecture/adding.ts')
  const title = 'Week 3: “failures” & <b>recovery</b>'
  const links = []
  for await (const link of lectureLinks()) links.push(link)
  const added = await lectureOfLinks(links)
  if (typeof added === 'string') throw new Error(added)
  // Only the takeaway is a page of every later edition of a lesson.
  const words = [{ page: TAKEAWAY, title: 'In short', passages: ['Ask <b>again</b>.'] }]
  const reworded = { ...added.lessons[0], from: TAKEAWAY, words }
  keepLecture({ id: 'every-kind', title, lessons: [...added.lessons, reworded] })
  const { contents, entries: lectures } = useLecture.getState()
  const stored = structuredClone({ localStorage, sessionStorage })
  const parts = []
  for (const index of contents.lessons.keys()) {
    const { state, act } = testPage(libraryDocument, { plays: false })
    await state().openLecture({ ...contents, index })
    await act(() => {})
    parts.push({ link: linkOf(state()), facts: lecturePart(state()) })
  }
  const titles = lectures.map((lecture) => lecture.title)
  return [{ title, titles, parts, file: lectureText(contents), ...stored }]
}
