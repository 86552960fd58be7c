// @slow
// A teacher writes a challenge with secrets in it. Students find none of them, and the teacher loses none.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { readClassList } from '../../../many-runs/marking/class-list.ts'
import { markClass, openAssignment } from '../../../many-runs/marking/mark.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { challengeForStudents } from '../../../sharing/links/students-challenge.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { simulator } from '../../../testing/samples/class-lists.ts'
import { ChallengePane } from '../../lesson/challenge/challenge-pane.tsx'
import { Items, teachingItems } from '../../site/more/items.tsx'
import { linkOf, linkStateOf } from '../../store/links/link.ts'
import { draftChallenge, finishDraft, finishedChallenge } from '../../store/story/annotating.ts'
import { addToCurrentLecture } from '../lecture/adding.ts'
import { storedLectures } from '../lecture/stored-lecture.ts'
import { sharedLink, sharedState } from '../share/share-dialog.tsx'
import { studentsLesson } from '../share/students-lesson.ts'
import { newChallenge } from './new-challenge.ts'
import { OwnChallenges } from './own-challenges.tsx'
import {
  BOTH_KEPT,
  deleteChallenge,
  editChallenge,
  storeChangedRuns,
  storedChallenges,
} from './stored-challenges.ts'

const CRASH = { time: 90_123_456, action: 'crash', target: 'C' }
const SECRETS = /SECRET|90123456|"trial"/
const WRITTEN = {
  goal: 'Block them.',
  metric: 'participantState',
  value: 'in-doubt',
  explanation: 'SECRET',
}

const items = new Map()
let isFull = false
beforeEach(() => {
  items.clear()
  isFull = false
  vi.stubGlobal('sessionStorage', newStorage())
  vi.stubGlobal('matchMedia', () => ({ matches: false }))
  const storage = newStorage(items)
  const { setItem } = storage
  storage.setItem = (key, value) => {
    if (isFull) throw new Error('The quota is exceeded.')
    setItem(key, value)
  }
  vi.stubGlobal('localStorage', storage)
})
afterEach(() => vi.unstubAllGlobals())

function withForm(user) {
  const { store, state, act } = user
  storeChangedRuns(store)
  return {
    ...user,
    edit: () => act((s) => draftChallenge(store, newChallenge(s))),
    type: (fields) =>
      editChallenge(store, { challenge: { ...state().annotation.challenge, ...fields } }),
    finish: () => act(() => expect(finishDraft(store), state().notice?.sentence).toBe(true)),
    forStudents: () => encodeLink(challengeForStudents(linkStateOf(state()))),
    more: () => user.text(Items),
  }
}

async function author(fields = {}) {
  const user = withForm(await userOf('two-phase-commit'))
  await user.edit()
  user.type({ ...WRITTEN, ...fields })
  await user.act((s) => s.intervene(CRASH))
  return user
}

async function reader(link) {
  const user = withForm(pageUser())
  await user.follow(link)
  return user
}

const contentsOf = (link) => JSON.stringify(decodeLink(link).state)
const stored = () => storedChallenges().map(({ link }) => decodeLink(link).state)
const storedHints = () => stored().map(({ annotation }) => annotation.challenge.hint)

async function answerTo(link) {
  const student = await reader(link)
  await student.act((s) => s.intervene({ ...CRASH, time: 91e6 }))
  return student.forStudents()
}

async function marksOf(task, ...links) {
  const list = ['Name,Link', ...links.map((link, i) => `Student ${i},${link}`)].join('\n')
  const { submissions } = await readClassList(list, { task })
  return markClass(await openAssignment(task, simulator), submissions, { simulator, site: '' })
}

test('a draft, a finished challenge and its author’s attempt give students the same link, without secrets', async () => {
  const teacher = await author()
  const links = [teacher.forStudents()]
  await teacher.finish()
  links.push(teacher.forStudents())
  await teacher.act((s) => s.intervene(CRASH))
  const own = linkOf(teacher.state())
  links.push(teacher.forStudents(), encodeLink(challengeForStudents(decodeLink(own).state)))
  expect(contentsOf(own)).toMatch(/SECRET/)
  expect(new Set(links).size).toBe(1)
  expect(contentsOf(links[0])).not.toMatch(SECRETS)
  expect(JSON.stringify(teacher.state().document)).not.toMatch(SECRETS)
  const { state } = decodeLink(await answerTo(links[0]))
  expect(state.inputs.interventions).toHaveLength(1)
  expect(challengeForStudents(state)).toBe(state)
})

test('a draft without a goal gives students only its scenario', async () => {
  const teacher = await author({ goal: '' })
  const { annotation, inputs } = decodeLink(teacher.forStudents()).state
  expect([annotation, inputs.interventions]).toEqual([undefined, []])
})

test('the answers in a scenario file stay out of a challenge without Show me', async () => {
  const lesson = libraryDocument('two-phase-commit')
  const challenges = [{ ...lesson.challenges[0], showMe: false, solution: [CRASH] }]
  const teacher = withForm(pageUser())
  await teacher.open({ ...lesson, challenges }, { authored: true })
  expect(contentsOf(teacher.forStudents())).not.toMatch(SECRETS)
  await teacher.edit()
  teacher.type(WRITTEN)
  const [task] = decodeLink(teacher.forStudents()).state.document.challenges
  expect([task.solution, task.explanation]).toEqual([undefined, undefined])
})

test.each([
  ['credit', false],
  ['practice', true],
])('for %s, students get Show me, the explanation and the editors: %s', async (purpose, helps) => {
  const teacher = await author(helps ? { purpose } : {})
  const student = await reader(await answerTo(teacher.forStudents()))
  const page = student.text(ChallengePane) + student.more()
  expect(page).toContain('✓ Solved')
  expect(page).not.toMatch(/Edit your challenge|Make a challenge/)
  for (const help of ['Show me', 'SECRET', 'Edit this challenge', 'Open in the editor'])
    expect(page.includes(help), help).toBe(helps)
})

test('the editor’s copy of a challenge for credit says what it lacks', async () => {
  const { store, state, act } = await author({})
  await act(() => finishDraft(store))
  await act(() =>
    teachingItems(store).find((item) => item && item[0] === 'Open in the editor')[1](),
  )
  expect(state().notice.sentence).toContain('lacks your explanation')
})

test('a new challenge is not solved without a fault', async () => {
  const teacher = withForm(await userOf('two-phase-commit'))
  await teacher.edit()
  teacher.type({ ...WRITTEN, value: 'aborted' })
  await teacher.finish()
  expect(teacher.text(ChallengePane)).toContain('Not solved')
})

test('either of the teacher’s links gives the same marks, and another version needs review', async () => {
  const teacher = await author()
  await teacher.finish()
  const [own, handedOut] = [linkOf(teacher.state()), teacher.forStudents()]
  await teacher.edit()
  teacher.type({ purpose: 'practice' })
  const practice = teacher.forStudents()
  const answers = [await answerTo(handedOut), await answerTo(practice), handedOut]
  const marks = await marksOf(own, ...answers)
  expect(await marksOf(handedOut, ...answers)).toEqual(marks)
  expect(marks).toMatchObject([
    { met: true, definitionChanged: false, review: '' },
    { met: true, definitionChanged: true, review: expect.stringContaining('another version') },
    { met: false, review: '' },
  ])
  for (const { link } of marks) expect(contentsOf(link)).not.toMatch(SECRETS)
  expect(await marksOf(practice, answers[0])).toMatchObject([{ met: true, review: '' }])
})

test('a challenge of an earlier release keeps what it holds, and can be edited', async () => {
  const { state } = decodeLink((await author({ purpose: 'practice' })).forStudents())
  const { purpose, ...written } = state.annotation.challenge
  const challenge = { ...written, showMe: false }
  const user = await reader(
    await answerTo(encodeLink({ ...state, annotation: { ...state.annotation, challenge } })),
  )
  expect(user.text(ChallengePane)).toContain('SECRET')
  expect(user.text(ChallengePane)).not.toContain('Show me')
  expect(user.more()).toContain('Edit this challenge')
  await user.edit()
  expect(user.state().annotation.challenge).toMatchObject({ ...WRITTEN, purpose: 'credit' })
})

test('each edit is stored, with the author’s faults, and the gallery lists it', async () => {
  const teacher = await author()
  await teacher.finish()
  const later = await reader(linkOf(teacher.state()))
  await later.edit()
  later.type({ hint: 'Wait.' })
  expect(stored()).toMatchObject([
    {
      annotation: { challenge: { ...WRITTEN, hint: 'Wait.' } },
      inputs: { interventions: [CRASH] },
    },
  ])
  expect(later.text(OwnChallenges)).toContain('Block them.')
  const restore = deleteChallenge(later.state())
  expect(stored()).toEqual([])
  restore()
  expect(storedHints()).toEqual(['Wait.'])
})

test('taking a fault back keeps what has been typed since', async () => {
  const teacher = await author()
  teacher.type({ hint: 'Wait.' })
  await teacher.act((s) => s.undo())
  expect(teacher.state().annotation.challenge.hint).toBe('Wait.')
  expect(stored()).toMatchObject([{ inputs: { interventions: [] } }])
})

test('opening a link stores nothing, and editing another version keeps both', async () => {
  const teacher = await author({ purpose: 'practice', hint: 'first' })
  const [earlier, handedOut] = [linkOf(teacher.state()), teacher.forStudents()]
  teacher.type({ hint: 'second' })
  const before = new Map(items)
  await teacher.follow(earlier)
  deleteChallenge(teacher.state())
  const student = await reader(handedOut)
  await student.edit()
  expect(items).toEqual(before)
  expect(teacher.state().annotation.challenge.hint).toBe('first')
  teacher.type({ hint: 'thir' })
  teacher.type({ hint: 'third' })
  expect(teacher.state().notice.sentence).toBe(BOTH_KEPT)
  student.type({ hint: 'copy' })
  expect(storedHints().sort()).toEqual(['copy', 'second', 'third'])
})

test('a full storage gets a sentence, and a later edit is stored in the same place', async () => {
  const teacher = await author()
  isFull = true
  teacher.type({ hint: 'first' })
  expect(teacher.state().notice.sentence).toContain('storage is full')
  isFull = false
  teacher.type({ hint: 'second' })
  expect(storedHints()).toEqual(['second'])
})

test('a lecture follows the edits of its challenge, and stays in the link when its author adds a fault', async () => {
  const teacher = await author({ purpose: 'practice' })
  await teacher.finish()
  await teacher.act(() => addToCurrentLecture(teacher.store))
  await teacher.edit()
  teacher.type({ purpose: 'credit', goal: 'Block all.' })
  teacher.type({ value: '' })
  expect(stored()).toHaveLength(1)
  const [lecture] = storedLectures()
  expect(lecture.lessons.map(({ title }) => title)).toEqual(['Challenge: Block all.'])

  await teacher.act((s) => s.openLecture({ ...lecture, index: 0 }))
  await teacher.act((s) => s.intervene(CRASH))
  const { state } = decodeLink(sharedLink(sharedState(teacher.state()), false, { hasNotes: false }))
  expect(state.annotation.challenge).toMatchObject({ purpose: 'credit', value: 'in-doubt' })
  expect(JSON.stringify(state) + contentsOf(state.lecture.lessons[0].link.join(''))).not.toMatch(
    SECRETS,
  )
})

test('the slides and the handout of a challenge are made from the students’ link to it', async () => {
  const teacher = await author()
  await teacher.finish()
  await teacher.act((s) => s.intervene(CRASH))
  const { lessons } = await studentsLesson(teacher.state(), { hasNotes: false })
  const link = lessons[0].link.join('')
  expect(contentsOf(link)).not.toMatch(SECRETS)
  expect((await reader(link)).text(ChallengePane)).toContain('Block them.')
})

test('a lecture keeps a version of its challenge that was edited elsewhere, and follows the edits of that one', async () => {
  const teacher = await author({ hint: 'home' })
  await teacher.finish()
  await teacher.act(() => addToCurrentLecture(teacher.store))
  const key = 'one-machine.challenges'
  const atHome = items.get(key)
  await teacher.edit()
  teacher.type({ hint: 'away' })
  items.set(key, atHome)
  const hintInLecture = () =>
    decodeLink(storedLectures()[0].lessons[0].link.join('')).state.annotation.challenge.hint

  const home = await reader(storedChallenges()[0].link)
  home.type({ goal: 'Block all.' })
  expect(hintInLecture()).toBe('away')
  expect(home.state().notice.sentence).toContain(
    'has another version of this challenge, and keeps it',
  )

  await home.act((s) => s.openLecture({ ...storedLectures()[0], index: 0 }))
  await home.edit()
  home.type({ value: '' })
  home.type({ value: 'in-doubt', hint: 'away, corrected' })
  expect(hintInLecture()).toBe('away, corrected')
  expect(storedHints().sort()).toEqual(['away, corrected', 'home'])
})

test('the empty line with which a shell’s Sandbox begins is not one of the author’s faults', async () => {
  const teacher = withForm(await userOf('whole-system', { entersSandbox: true }))
  await teacher.act((s) => s.typeLine('W1', 'echo one'))
  await teacher.edit()
  teacher.type({ actions: ['type'] })
  const { run, challenge } = finishedChallenge(teacher.state())
  expect(challenge.trial.map(({ text }) => text)).toEqual(['', 'echo one'])
  expect(run.interventions.map(({ text }) => text)).toEqual([''])
})
