/** Records the addresses that hold no run: those of the lab, the course and the pages of text. */
import { readFileSync } from 'node:fs'
import { library } from '../../../scenario/registry/catalogue.ts'
import { SHORT_COURSE } from '../../../scenario/registry/lectures.ts'
import { formIn, queryOf } from '../../../ui/experimenting/lab/sweep-query.ts'
import { COURSE_END, courseLink, labLink } from '../../../ui/store/links/plain-links.ts'
import { sweepAt } from '../sweep-results.ts'

const FILLED_FORM = {
  scenario: 'andrew-or-nfs',
  key: 'loadUnits',
  values: '1,2',
  seeds: 2,
  set: { design: 'nfs' },
}

export function recordLab(): object[] {
  const formOf = (id: string) => formIn(`scenario=${id}`, library)
  const forms = [
    formOf('how-much-of-the-wire'),
    { ...formOf(FILLED_FORM.scenario), ...FILLED_FORM },
  ]
  return [
    { link: labLink(), view: 'Plots' },
    { link: labLink('view=figures'), view: 'Reference values' },
    ...forms.map((form) => ({ link: labLink(queryOf(form)), view: 'Parameter sweep', form })),
  ]
}

/** A list with fixed values, a range with a fault and later seeds, and every value of a choice. */
const SWEEPS = [
  'scenario=how-much-of-the-wire&switch=protocolMicros&values=100,3000&seeds=1',
  'scenario=two-phase-commit&switch=participants&values=2..4/1&metric=framesSent&seeds=2&firstSeed=5&do=120ms:crash:C',
  'scenario=lost-reply&switch=duplicateTable&seeds=2',
  'scenario=andrew-or-nfs&switch=loadUnits&values=1&seeds=1&set=design:nfs',
]

export const recordSweeps = (): object[] =>
  SWEEPS.map((query) => {
    const link = labLink(queryOf(formIn(query, library)))
    return { link, ...sweepAt(link) }
  })

export const recordCoursePages = (): object[] =>
  ['', ...SHORT_COURSE.lessons.slice(1), COURSE_END].map((page) => ({
    link: courseLink(page),
    page,
  }))

/** The ids within a picture are no anchors. */
export const recordAnchors = (): object[] =>
  ['lessons/', ...library.map(({ id }) => `lessons/${id}/`)].map((path) => {
    const text = readFileSync(`dist/${path}index.html`, 'utf8').replace(/<svg.*?<\/svg>/gs, '')
    return { path, anchors: text.match(/(?<= id=")[^"]+/g) }
  })
