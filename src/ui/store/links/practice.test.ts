import { expect, test } from 'vitest'
import { drawRound } from '../../../document/practice-round.ts'
import { questionId } from '../../../practice/pool.ts'
import { entries, libraryDocument } from '../../../registry/catalogue.ts'
import { signed } from '../../../share/signed.ts'
import { command } from '../../../testing/command.ts'
import { answeringRun, cachedPool } from '../../../testing/library/practice-problems.ts'
import { pageUser, userOf } from '../../../testing/page-user.ts'
import { reportResults } from '../../embed/embed-results.ts'
import { placesHere } from '../modes/places.ts'
import { pictureRuns } from '../pictures/step-focus.ts'
import { showTakeaway } from '../story/step-runs.ts'
import { linkOf, readLink } from './link.ts'

const COMMIT = entries.find(({ document }) => document.id === 'two-phase-commit')
const linkTo = (ids: string, rest = '') => signed(`p.two-phase-commit@3!practice=${ids}${rest}`)
const TWO = 'crash-after-commit-point,participant-crashes-while-logging'
const idsOf = ({ document }) => document.story.map(({ id }) => id)

async function userAt(link: string) {
  const user = pageUser()
  await user.follow(link)
  const next = () => user.act((s) => s.storyStep(1))
  const answer = async (choice: number) => {
    await user.act((s) => s.choose(choice - 1))
    await next()
  }
  return { ...user, next, answer }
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
  expect(user.column()).toContain('You answered 1 of 2 correctly. Look again at question 2.')
  expect(user.column()).toContain('Another round')
  expect(reports).toEqual(TWO.split(',').map((id, i) => [questionId(id), i === 0]))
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
  const user = await userAt(signed('p.paxos@1!practice=late-prepare'))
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
  const none = await readLink(signed('p.pipeline@1!practice=new'), libraryDocument)
  expect(none.sentence).toContain('“pipeline” has no practice')
})

test('a round draws each answer equally often, however many situations have it, and no run twice', async () => {
  const pool = await cachedPool(COMMIT)
  const groups = [...new Set(pool.map(({ group }) => group))]
  const rounds = groups.map((_, i) => drawRound(pool, () => (i + 0.5) / groups.length))
  expect(rounds.map(([{ group }]) => group)).toEqual(groups)
  for (const round of rounds)
    expect(new Set(round.map((each) => JSON.stringify(answeringRun(COMMIT, each)))).size).toBe(5)
})

test('the command line prints a pool, and names the lessons that have one', async () => {
  expect((await command('practice', 'paxos')).out).toContain('3. It refuses with a NACK (correct)')
  expect(await command('practice', 'pipeline')).toMatchObject({
    status: 2,
    err: expect.stringContaining('two-phase-commit'),
  })
})
