/** Prints what the page needs of the catalogue as JSON. */
import { EXAMPLES } from '../../src/scenario/examples/examples.ts'
import * as catalogue from '../../src/scenario/registry/catalogue.ts'
import { systemIn } from '../../src/scenario/text/parse.ts'

const { documents, entries, gallery, glossary, lectures, searchable, sources } = catalogue
const data = {
  documents,
  gallery,
  glossary,
  lectures,
  searchable,
  sources,
  measured: catalogue.measured.map(({ id }) => id),
  caseStudies: catalogue.caseStudies.map(({ id, revision, title, asks }) => ({
    id,
    revision,
    title,
    asks,
  })),
  lessons: entries.map(({ document, moment, code = [] }) => ({ id: document.id, moment, code })),
  examples: Object.entries(EXAMPLES).map(([name, text]) => ({ name, text, id: systemIn(text) })),
}
export type Library = typeof data

process.stdout.write(JSON.stringify(data))
