import { expect, test } from 'vitest'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { captionOf } from '../../store/explanations/caption.ts'

const document = libraryDocument('two-phase-commit')
const introduction = document.story.find(({ id }) => id === 'problem')

async function keepsText(values, text = introduction.text) {
  const inputs = namedInputs(document, introduction.run)
  const own = await explainedRun(document, inputs)
  const parameters = { ...inputs.parameters, ...values }
  const run = await explainedRun(document, { ...inputs, parameters })
  return captionOf(document, { ...introduction, text }, run, own).text === undefined
}

test('a caption with a count stays while the new value has had no effect', async () => {
  expect(introduction.text).toContain('three')
  expect(await keepsText({ noVotes: 1 })).toBe(true)
  expect(await keepsText({ participants: 5 })).toBe(false)
})

test.each(['C waits 100 ms.', 'C waits for two seconds.'])(
  '“%s” gives way, because it may state what is still to come',
  async (text) => expect(await keepsText({ noVotes: 1 }, text)).toBe(false),
)

test('a step that has no event to describe says why its caption is missing', async () => {
  const run = await explainedRun(document, { parameters: { participants: 5 } })
  const step = { id: 'start', at: { ms: 0 }, title: 'Start', text: 'There are three participants.' }
  expect(captionOf(document, step, run, await explainedRun(document, {})).text).toContain(
    'left out',
  )
})

async function textWith(id, index, values) {
  const lesson = libraryDocument(id)
  const step = activeSteps(lesson)[index]
  const inputs = namedInputs(lesson, step.run)
  const parameters = { ...inputs.parameters, ...values }
  const run = await explainedRun(lesson, { ...inputs, parameters })
  return captionOf(lesson, step, run, await explainedRun(lesson, inputs)).text
}

test('a generated caption tells the step’s decisions, and no mere arrivals', async () => {
  const voting = await textWith('two-phase-commit', 1, { noVotes: 1 })
  expect(voting).toMatch(/P1 .*NO/)
  expect(voting).not.toContain('receives')
  expect(await textWith('late-is-lost', 0, { playoutMs: 120 })).not.toContain('#8')
})
