import { expect, test } from 'vitest'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { withSession } from '../../scenario/document/with-session.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { linkTo } from '../../testing/release/record/links.ts'
import { command } from '../../testing/runs/command.ts'
import { lessonWarnings } from './lesson.ts'

test('an annotated run by hand gets no warning about the stage of its lesson', async () => {
  const interventions = [{ time: 60e6, action: 'call', target: 'C', text: 'run 1' }]
  const annotation = {
    title: 'By hand',
    steps: [{ time: 100e6, title: '', text: 'Look here.' }],
    takeaway: '',
    run: { switches: { byHand: 'on' }, seed: 1, interventions },
  }
  const link = linkTo(defaultInputs(libraryDocument('two-phase-commit')), { annotation })
  const { status, out, err } = await command('run', '--link', link)
  expect([status, JSON.parse(out).warnings ?? [], err]).toEqual([0, [], ''])
})

test.each([
  ['two-phase-commit', { byHand: 'on' }],
  ['lost-reply', { duplicateTable: 'off' }],
])('%s is drawn alike whether %o are set or are a teacher’s defaults', async (id, parameters) => {
  const lesson = libraryDocument(id)
  const inputs = { ...defaultInputs(lesson), parameters }
  const drawn = async (...run) => {
    const { stage, cards } = (await recordRun(...run)).model
    return [stage, cards.map(({ rows }) => rows.map(({ label }) => label))]
  }
  const saved = withSession(lesson, inputs)
  expect(await drawn(saved, defaultInputs(saved))).toEqual(await drawn(lesson, inputs))
})

test('a misspelt figure of the States tab gets a warning', async () => {
  const lesson = libraryDocument('two-phase-commit')
  const document = { ...lesson, view: { states: ['statse'] }, story: [], whatIf: undefined }
  const { model } = await recordRun(lesson, defaultInputs(lesson))
  expect(JSON.stringify(lessonWarnings(document, new Map([[undefined, model]])))).toMatch(
    /view: states.*There is no figure.*statse/,
  )
})
