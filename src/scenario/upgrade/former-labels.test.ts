import { expect, test } from 'vitest'
import { upgradeAnnotation } from '../../sharing/upgrade/annotation.ts'
import { openFile } from '../../testing/release/sections.ts'
import { defaultInputs } from '../document/default-inputs.ts'
import { FORMAT } from '../document/format.ts'
import { documents, libraryDocument } from '../registry/catalogue.ts'
import { REWORDINGS } from './former-labels.ts'

function upgraded(scenario, fields, format = undefined) {
  const steps = [{ time: 0, title: '', text: '', ...fields }]
  const inputs = defaultInputs(libraryDocument(scenario))
  return upgradeAnnotation({ format, title: '', takeaway: '', steps }, inputs, undefined).steps[0]
}

test.each([
  ['apollo-store', 'IN USE,PAGE OUT', 'IN USE, PAGE OUT *'],
  ['apollo-store', 'A: PAGE OUT @5000ns', 'A: PAGE OUT * @5000ns'],
  ['apollo-store', '*OUT, C', '*OUT, C, PAGE OUT *'],
  ['circuit-or-messages', 'B: reads * bytes', 'B: reads * bytes, B: reads 1 byte'],
  ['optimistic-pages', 'copy of pages 0–4, TAKEN', 'index of pages 0–4, TAKEN *'],
  ['whole-system', 'F1: INQUIRE T1', 'F1: DECISION? T1'],
  ['whole-system', 'INQ*', 'INQ*, DECISION?*'],
  ['nested-transactions', '↳ children: T1.2 *', 'Transaction: T1.2 *'],
])('an old step of %s with “%s” gets “%s”', (scenario, old, today) => {
  const fields = (text) => ({
    highlight: text,
    messages: text,
    ties: [{ sentence: 0, time: 0, highlight: text }],
  })
  expect(upgraded(scenario, fields(old))).toMatchObject(fields(today))
})

test('today’s labels, other lessons and new steps stay as they were typed', () => {
  for (const [scenario, highlight, format] of [
    ['apollo-store', 'PAGE*,*,PAGE OUT (v1), A: *'],
    ['optimistic-pages', 'SET *,SET SUCCESSOR,TEST-AND-SET'],
    ['lost-reply', 'SET'],
    ['optimistic-pages', 'SET', FORMAT],
  ])
    expect(upgraded(scenario, { highlight }, format).highlight).toBe(highlight)
})

test('a file under any id has its highlights, filters and keywords rewritten', () => {
  const lesson = libraryDocument('apollo-store')
  const text = JSON.stringify({ ...lesson, id: 'mine', format: 1 }).replaceAll(
    'PAGE OUT *',
    'PAGE OUT',
  )
  expect(text).toContain('"PAGE OUT":"PAGE OUT"')
  expect(openFile({ text }).story).toEqual(openFile({ document: lesson }).story)
})

test('a rewording lists every lesson that runs its program', () => {
  for (const { program, lessons } of REWORDINGS.filter((each) => each.program)) {
    const running = documents.filter(({ processes }) =>
      processes.some((each) => each.program === program),
    )
    expect(running.map(({ id }) => id).sort()).toEqual(lessons.toSorted())
  }
})
