// @slow
// A challenge must need an action of its student's, and begins without the faults of the lesson.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { markClass, openAssignment } from '../../../many-runs/marking/mark.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { WITHOUT_NOTES } from '../../../sharing/links/students-steps.ts'
import { startLink } from '../../../testing/page/lecturer.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { emptyBrowser, teacherTab } from '../../../testing/page/teacher-walk.ts'
import { simulator } from '../../../testing/samples/class-lists.ts'
import { teachingItems } from '../../site/more/items.tsx'
import { linkOf } from '../../store/links/link.ts'
import { finishDraft } from '../../store/story/annotating.ts'
import { addToCurrentLecture } from '../lecture/adding.ts'
import { sharedLink } from '../share/share-dialog.tsx'
import { challengeWarnings } from './challenge-warnings.tsx'
import { withBudget } from './new-challenge.ts'
import { editChallenge } from './stored-challenges.ts'

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

const CRASH = { time: 1e6, action: 'crash', target: 'A3' }
const GOAL = { goal: 'Have Y proposed.', metric: 'last_proposed', value: 'Y' }

/** Paxos's second page has a seed of its own, and four delays. */
async function onSecondPage() {
  const tab = teacherTab()
  await tab.open(libraryDocument('paxos'))
  await tab.jump((await tab.rows())[1])
  const challenge = () => tab.state().annotation.challenge
  return {
    ...tab,
    challenge,
    begin: () => tab.act(teachingItems(tab.store).find((its) => its[0] === 'Make a challenge')[1]),
    type: (fields) => editChallenge(tab.store, { challenge: { ...challenge(), ...fields } }),
    async share() {
      await tab.act(() => expect(finishDraft(tab.store), tab.state().notice?.sentence).toBe(true))
      return sharedLink(tab.state(), false, WITHOUT_NOTES)
    },
    warnings: async () => challengeWarnings(await tab.rows(), simulator),
  }
}

async function markOf(task, link) {
  const rows = [{ name: 'Al', id: '', links: [link] }]
  return (await markClass(await openAssignment(task, simulator), rows, { simulator, site: '' }))[0]
}

async function answerTo(task, change) {
  const student = pageUser()
  await student.follow(task)
  await student.act((s) => s.change(change))
  return linkOf(student.state())
}

test.each([[[]], [[CRASH]]])('a draft has only the teacher’s faults: %j', async (own) => {
  const teacher = await onSecondPage()
  expect(teacher.state().inputs.interventions).toHaveLength(4)
  for (const fault of own) await teacher.act((s) => s.intervene(fault))
  await teacher.begin()
  expect(teacher.state().inputs.interventions).toMatchObject(own)
  expect(teacher.challenge()).toMatchObject({ faults: 1, value: '' })
  expect(teacher.state().notice.sentence).toMatch('without the lesson’s faults')
})

test('another seed does not solve a new challenge, nor does the library’s link', async () => {
  const teacher = await onSecondPage()
  await teacher.begin()
  teacher.type(GOAL)
  const task = await teacher.share()
  expect(await teacher.warnings()).toBe('')
  for (const link of [await answerTo(task, { seed: 1 }), startLink('paxos')])
    expect(await markOf(task, link)).toMatchObject({
      met: false,
      reason: expect.stringMatching('against the rules. The seed must be'),
    })
})

test('if any seed is allowed, Share says so, and an answer that needs no action keeps its mark for review', async () => {
  const teacher = await onSecondPage()
  await teacher.begin()
  teacher.type({ ...GOAL, fixesSeed: false })
  const task = await teacher.share()
  expect(await teacher.warnings()).toMatch('allows any seed')
  for (const interventions of [[], [CRASH]])
    expect(await markOf(task, await answerTo(task, { seed: 1, interventions }))).toMatchObject({
      met: true,
      review: expect.stringMatching('without any fault or command'),
    })
})

test('with a budget of no faults, finding a seed is the task', async () => {
  const teacher = await onSecondPage()
  await teacher.begin()
  teacher.type({ ...withBudget(teacher.challenge(), { faults: 0 }), ...GOAL })
  expect(withBudget(teacher.challenge(), { faults: 1 }).fixesSeed).toBe(true)
  const task = await teacher.share()
  expect(await teacher.warnings()).toBe('')
  const answer = await answerTo(task, { seed: 1 })
  expect(await markOf(task, answer)).toMatchObject({ met: true, review: '' })
})

test('Share names a challenge that is solved from its start, also in a lecture', async () => {
  const teacher = await onSecondPage()
  await teacher.begin()
  teacher.type(GOAL)
  await teacher.act((s) => s.change({ seed: 1, interventions: [CRASH] }))
  await teacher.share()
  expect(await teacher.warnings()).toMatch('“Have Y proposed.” is solved without any action')
  await teacher.finish(addToCurrentLecture(teacher.store))
  await teacher.add(startLink('lost-reply'))
  await teacher.jump((await teacher.rows())[1])
  expect(await teacher.warnings()).toMatch('“Have Y proposed.” is solved without any action')
})
