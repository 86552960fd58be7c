// @slow
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { questionId } from '../../../many-runs/practice/pool.ts'
import { drawRound } from '../../../scenario/document/story/practice-round.ts'
import { entries, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { answeringRun, cachedPool } from '../../../testing/library/practice-problems.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { command } from '../../../testing/runs/command.ts'
import { momentOf } from '../../drawing/picture/moment.ts'
import { Announcements } from '../../lesson/story/announcements.tsx'
import { LessonPanel } from '../../lesson/story/lesson-panel.tsx'
import { reportResults } from '../../teaching/embed/embed-results.ts'
import { demonstrate } from '../changes/demonstration.ts'
import { placesHere } from '../modes/places.ts'
import { pictureRuns } from '../pictures/step-focus.ts'
import { tabHere } from '../pictures/tab.ts'
import { keepRounds, seenQuestions } from '../story/kept-rounds.ts'
import { resultsOf } from '../story/review.ts'
import { showStep, showTakeaway } from '../story/step-runs.ts'
import { linkOf, readLink } from './link.ts'

const COMMIT = entries.find(({ document }) => document.id === 'two-phase-commit')
const linkTo = (ids: string, rest = '') => signLink(`p.two-phase-commit@3!practice=${ids}${rest}`)
const TWO = 'crash-after-commit-point,participant-crashes-while-logging'
const idsOf = ({ document }) => document.story.map(({ id }) => id)

const stored = new Map<string, string>()

beforeEach(() => {
  stored.clear()
  vi.stubGlobal('sessionStorage', newStorage(stored))
})
afterEach(() => vi.unstubAllGlobals())

async function userAt(link: string, embed = false) {
  const user = pageUser()
  user.store.setState({ embed })
  keepRounds(user.store)
  await user.follow(link)
  const next = () => user.act((s) => s.storyStep(1))
  const answer = async (choice: number) => {
    await user.act((s) => s.choose(choice - 1))
    await next()
  }
  const answerAll = async (...choices: number[]) => {
    for (const choice of choices) {
      await answer(choice)
      await next()
    }
  }
  return { ...user, next, answer, answerAll }
}

test('a round asks its questions, explains them, reports them and counts the right answers', async () => {
  const user = await userAt(linkTo(TWO))
  const reports = []
  reportResults(user.store, (_, { question, correct }) => reports.push([question, correct]))
  expect(user.column()).toContain('Practice: question 1 of 2')
  expect(user.column()).toContain('C crashes now, and stays down')
  expect(user.column()).not.toContain('keeps its lock')
  expect(placesHere(user.state())).toEqual(['lesson'])
  await user.answer(3)
  expect(user.column()).toContain('so it keeps its lock until C answers.')
  expect(user.picture()).toContain('crashed')
  await user.next()
  await user.answer(1)
  await user.next()
  expect(user.column()).toContain('You answered 1 of 2 correctly')
  expect(user.state().announcement).toBe('The end of the round.')
  expect(user.text(Announcements)).toContain('You answered 1 of 2 correctly.')
  expect(user.column()).toContain('Another round')
  expect(reports).toEqual(TWO.split(',').map((id, i) => [questionId(id), i === 0]))
})

test('the review asks only the missed questions again, and the first answer counts', async () => {
  const user = await userAt(linkTo(`${TWO},commit-lost`))
  await user.answer(1)
  expect(user.column()).toMatch(/All three commitwrong\n.*never decidescorrect/)
  await user.next()
  await user.answerAll(2, 2)
  expect(user.column()).toContain('You chose “All three commit”. wrong')
  expect(user.column()).toContain('Try the 2 missed questions again')
  await user.next()
  expect(user.column()).toContain('question 1 of 3')
  expect(user.column()).not.toMatch(/wrong|correct/)
  await user.answerAll(3)
  expect(user.column()).toContain('question 3 of 3')
  await user.answerAll(3)
  expect(user.column()).toContain('Try the missed question again')
  await user.next()
  expect(user.column()).toContain('question 3 of 3')
  await user.answerAll(1)
  expect(user.column()).toContain('You answered 1 of 3 correctly')
  expect(user.column().match(/right when you tried again/g)).toHaveLength(2)
  expect(user.column()).not.toContain('missed')
  await user.act(() => showStep(user.store, 1))
  expect(user.markup(LessonPanel)).toContain('class="choice ')
  expect(user.markup(LessonPanel)).not.toContain('choice mine')
  await user.answerAll(1)
  expect(user.column()).toContain('You answered 1 of 3 correctly')
})

test('answers survive a reload, the lesson and Present, and belong to one round', async () => {
  const before = await userAt(linkTo(TWO))
  await before.answerAll(3)
  expect(seenQuestions('two-phase-commit')).toEqual(idsOf(before.state()))
  const user = await userAt(linkOf(before.state()))
  await user.answerAll(1)
  const [link, review] = [linkOf(user.state()), user.column()]
  expect(review).toContain('1 of 2 correctly')
  await user.open(COMMIT.document)
  await user.follow(link)
  expect(user.column()).toBe(review)
  await user.act((s) => s.present(true))
  expect(user.column()).not.toMatch(/wrong|correct/)
  await user.act((s) => s.present(false))
  expect(user.column()).toBe(review)
  await user.follow(linkTo(`${TWO},commit-lost`))
  expect(user.state().answers).toEqual({})
  for (const key of stored.keys()) stored.set(key, '{"damaged')
  await user.follow(link)
  expect(user.state().answers).toEqual({})
})

test('an embed neither reads nor stores answers', async () => {
  const link = signLink('p.lost-reply@2!practice=qpf7e')
  await (await userAt(link)).answer(1)
  const before = new Map(stored)
  const embed = await userAt(link, true)
  expect(embed.state().answers).toEqual({})
  await embed.answer(2)
  expect(stored).toEqual(before)
})

test('a question shows the rules without tags, and Reveal returns to its picture', async () => {
  const user = await userAt(linkTo('crash-after-commit-point'))
  const rules = () => user.picture().split('aria-label="Rules"')[1]
  await user.act((s) => s.setTab('states'))
  expect(tabHere(user.state())).toBe('diagram')
  await user.act((s) => s.setTab('rules'))
  expect(rules()).toContain('PREPARE')
  expect(rules()).not.toContain('P1')
  await user.act((s) => s.reveal())
  expect(tabHere(user.state())).toBe('diagram')
  await user.act((s) => s.setTab('rules'))
  expect(rules()).toContain('P1')
})

test('the rules do not bring back a stage that the question leaves out, and their examples return to it', async () => {
  const user = await userAt(signLink('p.paxos@1!practice=chosen-but-unknown'))
  await user.act((s) => s.setTab('rules'))
  const question = user.column()
  expect(user.picture()).toContain('aria-label="Rules"')
  expect(user.picture()).not.toContain('data-stage')
  await user.act(() => demonstrate(user.store, { rule: 'promise', kind: 'example' }))
  expect(user.picture()).toContain('data-stage')
  expect(pictureRuns(user.state())[0].step.show.hasPlainRules).toBeUndefined()
  await user.act((s) => s.resume())
  expect(user.column()).toBe(question)
})

test('of several messages with one label, a question highlights only its own', async () => {
  const user = await userAt(signLink('p.lost-reply@2!practice=qp4rx'))
  const [run] = pictureRuns(user.state())
  const items = [...momentOf(run, run.step).highlighted.values()].flat()
  expect(items.map(({ label }) => label)).toEqual(['REPLY 105'])
})

test('the stage labels the message in question, although the next one has the cable', async () => {
  const user = await userAt(signLink('p.ordered-multicast@3!practice=qu48x'))
  expect(user.picture()).toContain('>DATA #2 B1 → R4<')
})

test('the picture of a question has nothing of the fault, not even the lack of the write that it interrupts', async () => {
  const user = await userAt(linkTo('participant-crashes-while-logging'))
  expect(user.picture().match(/>log PREPARED</g)).toHaveLength(3)
  expect(user.state().run.inputs.interventions).toEqual([])
})

test('a restarted coordinator is not drawn with the votes that arrive for its former self', async () => {
  const user = await userAt(linkTo('restart-while-they-prepare'))
  await user.next()
  expect(user.picture().match(/>YES</g)).toHaveLength(3)
})

test('the answer to “What does it do?” keeps the picture, gives the machine’s reason and quotes the rule', async () => {
  const user = await userAt(signLink('p.paxos@1!practice=late-prepare'))
  const { figures } = pictureRuns(user.state())[0].step
  await user.next()
  expect(user.column()).toMatch(
    /A2 refuses ballot 11, because it has promised ballot 12\.[^\n]*\nRule \d+: “.*NACK/,
  )
  expect(pictureRuns(user.state())[0].step.figures).toEqual(figures)
})

test('a link names the questions and the page, and opens them for somebody else', async () => {
  const user = await userAt(linkTo('new'))
  await user.next()
  await user.next()
  await user.next()
  const [ids, link] = [idsOf(user.state()), linkOf(user.state())]
  expect(new Set(ids).size).toBe(5)
  expect(link).toBe(linkTo(ids.join(), `!page=${ids[1]}!question=${ids[1]}!answer=shown`))
  const other = await userAt(link)
  expect(other.column()).toBe(user.column())
  expect(other.state().cursor).toEqual(user.state().cursor)
  const { out } = await command('run', '--link', link)
  expect(JSON.parse(out).fingerprint).toBe(user.state().run.summary.fingerprint)
})

test('the takeaway leads to a round, and another round has other questions', async () => {
  const user = await userOf('two-phase-commit')
  await user.act(() => showTakeaway(user.store))
  expect(user.column()).toContain('Practise')
  await user.state().practise()
  const first = idsOf(user.state())
  await user.state().practise()
  expect(new Set([...first, ...idsOf(user.state())]).size).toBe(10)
})

test('a link says so if it names a question, or a practice, that does not exist', async () => {
  const shorter = await readLink(linkTo('gone,commit-lost'), libraryDocument)
  expect(idsOf(shorter.opening)).toEqual([questionId('commit-lost')])
  expect(shorter.ignored).toContain('so the round is shorter')
  expect((await readLink(linkTo('gone'), libraryDocument)).ignored).toContain('a new round')
  const none = await readLink(signLink('p.pipeline@1!practice=new'), libraryDocument)
  expect(none.sentence).toContain('“pipeline” has no practice')
})

test('the review tells two questions with one title apart', async () => {
  const link = signLink('p.lamport-clocks@1!practice=qlikr,q12g5,qdi6w')
  const { document } = (await readLink(link, libraryDocument)).opening
  const [{ title }, other] = document.story
  expect(resultsOf({ document, answers: {} }).map((each) => each.title)).toEqual([
    `${title} (run 1 of 2)`,
    other.title,
    `${title} (run 2 of 2)`,
  ])
})

test('a round draws each answer equally often, however many situations have it, and no run twice', async () => {
  const pool = await cachedPool(COMMIT)
  const groups = [...new Set(pool.map(({ group }) => group))]
  const rounds = groups.map((_, i) => drawRound(pool, () => (i + 0.5) / groups.length))
  expect(rounds.map(([{ group }]) => group)).toEqual(groups)
  for (const round of rounds)
    expect(new Set(round.map((each) => JSON.stringify(answeringRun(COMMIT, each)))).size).toBe(5)
})

test('rounds repeat no question while others are unseen, and a first round repeats no answer', async () => {
  const pool = await cachedPool(COMMIT)
  expect(new Set(drawRound(pool, () => 0).map(({ group }) => group)).size).toBe(5)
  const seen = []
  while (seen.length < 2 * pool.length)
    seen.push(...drawRound(pool, () => 0, seen).map(({ step }) => step.id))
  expect(new Set(seen.slice(0, pool.length)).size).toBe(pool.length)
  expect(new Set(seen.slice(-10)).size).toBe(10)
})

test('the command line prints a link to the questions that it is given', async () => {
  const ids = TWO.split(',').map(questionId)
  const { out } = await command('practice', 'two-phase-commit', ids[1], TWO)
  expect(out.trim().split('\n').at(-1)).toBe(linkTo(ids.toReversed().join()))
  expect(await command('practice', 'paxos', 'gone')).toMatchObject({
    status: 2,
    err: expect.stringContaining('no question “gone”'),
  })
})

test('the command line prints a pool, and names the lessons that have one', async () => {
  expect((await command('practice', 'paxos')).out).toContain('3. It refuses with a NACK (correct)')
  expect(await command('practice', 'pipeline')).toMatchObject({
    status: 2,
    err: expect.stringContaining('two-phase-commit'),
  })
})
