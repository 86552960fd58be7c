// What the browser tests use of the product. They import it from product.ts.
export { shortTime } from '../src/analysis/wording/numbers.ts'
export { resultOf, rowRequests } from '../src/many-runs/lab/row.ts'
export { labRows } from '../src/many-runs/lab/rows.ts'
export { runRequests } from '../src/many-runs/lab/run-requests.ts'
export { activeSteps } from '../src/scenario/document/story/active-steps.ts'
export { namedInputs, runOfStep } from '../src/scenario/document/story/pictures.ts'
export {
  lectures,
  library,
  libraryDocument,
  searchable,
} from '../src/scenario/registry/catalogue.ts'
export { defaultInputs, runScenario } from '../src/scenario/runner/run.ts'
export { pcapng } from '../src/sharing/export/pcapng.ts'
export { traceEvents } from '../src/sharing/export/trace-events.ts'
export { decodeLink, encodeLink } from '../src/sharing/links/link.ts'
export { USUAL_VIEW } from '../src/sharing/links/state.ts'
export { marksIn, NOTES, PRIVATE_LECTURE } from '../src/testing/fixtures/private-lecture.ts'
export { corpus } from '../src/testing/release/corpus.ts'
export { recordPages } from '../src/testing/release/record/pages.ts'
export { trial } from '../src/testing/runs/trial.ts'
