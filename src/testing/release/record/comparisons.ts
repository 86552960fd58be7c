/** Records the links that the page writes for changed values, compared runs, results and plots. */
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { linkToStep } from '../../../ui/store/links/plain-links.ts'
import { testPage } from '../../page/page.ts'
import { comparisonOf, pageAt, stateAt } from '../screen-facts.ts'

type NamedLink = readonly [name: string, link: string]

/** A step with a plot, a step with two runs, and an ordinary step. */
const CHANGES = [
  ['how-much-of-the-wire', 'packet-size', 'protocolMicros', [100, 3000]],
  ['andrew-or-nfs', 'calls', 'loadUnits', [3, 2]],
  ['lost-reply', 'crash', 'duplicateTable', ['off']],
] as const

async function* valueLinks(): AsyncGenerator<NamedLink> {
  for (const [id, step, key, values] of CHANGES) {
    const { state, act } = await pageAt(linkToStep(libraryDocument(id), step), testPage())
    // A value does not change the run of an open question.
    await act(({ reveal }) => reveal())
    await act(({ setPane }) => setPane('parameters'))
    yield [`the parameters of ${id}`, linkOf(state())]
    for (const value of values) await act(({ setParameter }) => setParameter(key, value))
    yield [`another ${key} in ${id}`, linkOf(state())]
    await act(({ compare }) => compare())
    yield [`two values of ${key} in ${id}`, linkOf(state())]
    await act(({ setPane }) => setPane('run'))
    yield [`the results for two values of ${key} in ${id}`, linkOf(state())]
  }
}

async function* faultLinks(): AsyncGenerator<NamedLink> {
  const { state, act, open } = testPage()
  await open(libraryDocument('two-phase-commit'))
  await act(({ intervene }) => intervene({ time: 90e6, action: 'crash', target: 'C' }))
  await act(({ compare }) => compare())
  yield ['a run with and without a crash', linkOf(state())]
  await act(({ setTab }) => setTab('timeline'))
  yield ['the Timeline with and without a crash', linkOf(state())]
}

export async function recordComparisons(): Promise<object[]> {
  const recorded = []
  for (const links of [valueLinks, faultLinks])
    for await (const [name, link] of links()) {
      const state = await stateAt(link)
      recorded.push({ name, link, revision: state.document.revision, facts: comparisonOf(state) })
    }
  return recorded
}
