// @slow
// Which part of the rules is open, and what the closed ones show.
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { BEGIN } from '../../../analysis/cursors.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { linkOfPart } from '../../../sharing/links/lecture-pages.ts'
import { RULE_PARTS, rulesIn } from '../../../simulation/trace/run-rules.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { LessonSvg } from '../../drawing/picture/lesson-svg.tsx'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { pick } from '../../experimenting/act/pick.ts'
import { rowsOfSteps, stepOnScreen } from '../../teaching/lecture/new-steps.ts'
import { demonstrate } from '../changes/demonstration.ts'
import { linkOf } from '../links/link.ts'
import { endOf } from '../playback/lesson-playback.ts'
import { pictureRuns } from './step-focus.ts'

const SIZE = { width: 840, height: 600 }
const panels = (user) => sceneOf(pictureRuns(user.state()), undefined, SIZE)
const targets = (user, kind) =>
  panels(user)
    .at(-1)
    .sketch.targets.filter(({ type }) => type === kind)
const listed = (user) => targets(user, 'rule').map(({ entity }) => entity)
const openPart = (user) => targets(user, 'part').find(({ isPressed }) => isPressed).entity
const press = (user, entity) => user.act(() => pick(user.store, null, { type: 'part', entity }))
const idsOf = (user, part) =>
  rulesIn(user.state().run.setup.rules).flatMap((rule) => (rule.part === part ? rule.id : []))

async function at(step) {
  const user = pageUser()
  await user.open(libraryDocument('two-phase-commit'), { page: { step }, tab: 'rules' })
  return user
}

async function readerOf(sender) {
  const reader = pageUser()
  await reader.follow(linkOf(sender.state()))
  return reader
}

async function studentOf(teacher, more = {}) {
  const step = { ...stepOnScreen(teacher.state()), ...more }
  const [{ part }] = await rowsOfSteps(teacher.state(), [step])
  const student = pageUser()
  await student.follow(linkOfPart(part))
  return student
}

test('a button opens its part under the same stage, and the next step opens its own', async () => {
  const user = await at('rules')
  const { shapes } = panels(user)[0].sketch
  for (const part of RULE_PARTS) {
    await press(user, part)
    expect(listed(user)).toEqual(idsOf(user, part))
    expect(panels(user)[0].sketch.shapes).toEqual(shapes)
  }
  await user.act((s) => s.storyStep(1))
  expect(openPart(user)).toBe('failure')
})

test.each([
  ['rules', 'failure'],
  ['rules-after-failure', undefined],
])(
  'a link, a fault and a teacher’s step keep the open part of the step %s',
  async (step, chosen) => {
    const user = await at(step)
    if (chosen) await press(user, chosen)
    expect(openPart(await readerOf(user))).toBe('failure')
    await user.act((s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'P1' }))
    expect(openPart(user)).toBe('failure')
    expect(openPart(await studentOf(user))).toBe('failure')
  },
)

test('highlighted rules of several parts are all listed, also once the cursor has passed their step', async () => {
  const teacher = await at('rules')
  const ids = RULE_PARTS.map((part) => idsOf(teacher, part)[0])
  const student = await studentOf(teacher, { highlight: ids.map((id) => `rule:${id}`).join(', ') })
  expect(panels(student).at(-1).sketch.highlights).toHaveLength(ids.length)
  await student.act((s) => s.seek(endOf(s)))
  expect(listed(student)).toEqual([...idsOf(student, 'normal'), ...ids.slice(1)])
})

test('the arrow keys and “Show it happen” open the part of their rule', async () => {
  const user = await at('rules-after-failure')
  await user.act((s) => s.seek(BEGIN))
  expect(openPart(user)).toBe('failure')
  await user.act((s) => s.step(1))
  expect(openPart(user)).toBe('normal')
  await user.act(() =>
    demonstrate(user.store, { rule: idsOf(user, 'simulation')[0], kind: 'example' }),
  )
  expect(openPart(user)).toBe('simulation')
})

test('a closed part shows its tags and changes at its button, and an export has them in words', async () => {
  const user = await at('rules')
  await user.act(() => demonstrate(user.store, { rule: 'commit', kind: 'without' }))
  await user.act((s) => s.setTab('rules'))
  await press(user, 'simulation')
  const words = /Rule 2 is changed\. .* last followed rule \d/
  expect(targets(user, 'part')[0].description).toMatch(words)
  const texts = panels(user)
    .at(-1)
    .sketch.shapes.map(({ text }) => text)
  expect(texts).toEqual(expect.arrayContaining(['Changed', 'C']))
  const file = renderToStaticMarkup(
    createElement(LessonSvg, { runs: pictureRuns(user.state()), size: SIZE }),
  )
  expect(file).toMatch(words)
  expect(file).toContain('>In this simulation<')
  expect(file).not.toContain('After a failure')
})
