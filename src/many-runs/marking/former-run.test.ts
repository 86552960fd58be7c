// @slow
// Before 1.7.0, students saw a Python challenge without the teacher's parameters.
import { describe, expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../sharing/links/link.ts'
import released from '../../testing/fixtures/released-answers.json'
import { pageUser } from '../../testing/page/page-user.ts'
import { command } from '../../testing/runs/command.ts'
import { answerTask, TASKS } from '../../testing/samples/challenge-answers.ts'
import { ChallengePane } from '../../ui/lesson/challenge/challenge-pane.tsx'
import { linkOf, readLink } from '../../ui/store/links/link.ts'
import { judgeAttempt } from '../search/attempt.ts'
import { markClass, openAssignment } from './mark.ts'

const simulator = {
  findScenario: libraryDocument,
  judgeAttempt: async (each) => judgeAttempt(each),
}
const CREDIT = expect.stringMatching(/^Give credit\./)
const OLD = released['1.6.0']

async function markOf(teacher, link, { earlier, attempt } = {}) {
  const row = { name: 'Al', id: '', links: [link], earlier }
  const assignment = await openAssignment(teacher, simulator)
  return (await markClass(assignment, [row], { simulator, site: '', attempt }))[0]
}

const changed = (link, change) => encodeLink({ ...decodeLink(link).state, ...change })
const hasNotice = async (link) => (await readLink(link, libraryDocument)).ignored.includes('1.7.0')

describe.each(Object.keys(TASKS))('a challenge with %s', (name) => {
  const intended = released['1.7.0'][name]
  const { untouched, ...oldAnswers } = OLD[name].answers

  test.each(Object.entries(oldAnswers))(
    'the answer %s of 1.6.0 has both verdicts',
    async (crashes, { link, isSolved }) => {
      const met = intended.answers[crashes]?.isSolved ?? false
      const review =
        met === isSolved ? '' : isSolved ? CREDIT : expect.stringMatching(/^A version.*only yours/)
      const mark = await markOf(OLD[name].teacher, link)
      expect(mark).toMatchObject({ met, review, definitionChanged: false })
      expect([await hasNotice(link), await hasNotice(mark.link)]).toEqual([true, true])

      const user = pageUser()
      await user.follow(link)
      expect(user.text(ChallengePane).includes('✓ Solved')).toBe(isSolved)
      expect(await markOf(intended.teacher, linkOf(user.state()))).toMatchObject({ met, review })

      const { out, err } = await command('run', '--link', link)
      expect(JSON.parse(out).challenge.met).toBe(isSolved)
      expect(err).toContain('as its student saw it')
    },
  )

  test('the untouched link of 1.6.0 has the teacher’s parameters, and earns nothing', async () => {
    expect(await markOf(OLD[name].teacher, untouched.link)).toMatchObject({
      met: false,
      review: '',
    })
    const { opening } = await readLink(untouched.link, libraryDocument)
    expect(opening.document.protocolDefaults).toEqual(TASKS[name].parameters)
  })

  test('the answers of 1.7.0 and of today have the verdict that their students saw', async () => {
    for (const { teacher, answers } of [intended, await answerTask(TASKS[name])]) {
      expect(new Set(Object.values(answers).map(({ isSolved }) => isSolved)).size).toBe(2)
      for (const { link, isSolved } of Object.values(answers)) {
        for (const task of [teacher, OLD[name].teacher])
          expect(await markOf(task, link)).toMatchObject({ met: isSolved, review: '' })
        expect(await hasNotice(link)).toBe(false)
      }
    }
  })
})

test.each([undefined, '0000.0000'])(
  'with the checksum %s, only a machine decides',
  async (fingerprint) => {
    const resultOf = async (name, crashes) => {
      const link = changed(OLD[name].answers[crashes].link, { fingerprint })
      return [(await markOf(OLD[name].teacher, link)).review, await hasNotice(link)]
    }
    expect(await resultOf('fewer machines', 'S3 S4 S5')).toEqual([CREDIT, true])
    expect(await resultOf('more machines', 'A1')).toEqual(['', false])
    const [review, opensFormer] = await resultOf('more machines', 'A1 A2')
    expect([review, opensFormer]).toEqual([expect.stringContaining('Ask which run'), false])
    expect(review).not.toContain('credit')
  },
)

test('the former run earns no credit outside the challenge, or with parameters of the student’s own', async () => {
  const { teacher, answers } = OLD['more machines']
  const { link } = answers['A1 A2']
  const inputs = { ...decodeLink(link).state.inputs, parameters: { acceptors: '3' } }
  const outside = changed(link, { annotation: undefined, challenge: undefined })
  expect(await markOf(teacher, outside)).toMatchObject({
    met: false,
    review: 'This answer was made in another version of the task, which may have given help.',
  })
  expect(await markOf(teacher, changed(link, { inputs }))).toMatchObject({ met: false, review: '' })
})

test('a later wrong attempt does not hide one that deserves credit', async () => {
  const { teacher, answers } = OLD['more machines']
  const earlier = [{ links: [answers['A1 A2'].link] }]
  const reviewOf = async (attempt) =>
    (await markOf(teacher, answers.A1.link, { earlier, attempt })).review
  expect(await reviewOf('best')).toEqual(CREDIT)
  expect(await reviewOf('last')).toBe('Another attempt is a solution.')
})
