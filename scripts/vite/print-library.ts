/** Prints what the page needs of the catalogue as JSON. */
import * as catalogue from '../../src/scenario/registry/catalogue.ts'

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
}
export type Library = typeof data

process.stdout.write(JSON.stringify(data))
