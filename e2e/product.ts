// The product's code as one bundle: Playwright would compile each of its modules separately, for about 20 s.
import { pathToFileURL } from 'node:url'
import { bundle } from '../scripts/lib/project.mjs'

const product: typeof import('./product-exports.ts') = await import(
  pathToFileURL(await bundle('e2e/product-exports.ts', ['e2e', 'src'])).href
)
export const {
  USUAL_VIEW,
  shortTime,
  corpus,
  decodeLink,
  defaultInputs,
  encodeLink,
  labRows,
  lectures,
  library,
  libraryDocument,
  marksIn,
  NOTES,
  PRIVATE_LECTURE,
  namedInputs,
  pcapng,
  resultOf,
  recordPages,
  rowRequests,
  runOfStep,
  runRequests,
  runScenario,
  searchable,
  activeSteps,
  traceEvents,
  trial,
} = product
