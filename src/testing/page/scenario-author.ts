/** A tab in which somebody makes or opens a scenario of their own. */

import { resolveText } from '../../many-runs/text/resolve.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { systemIn } from '../../scenario/text/parse.ts'
import { keepScenarios, reword } from '../../ui/authoring/own-scenario/keeping.ts'
import { openAtEnd, openResolved } from '../../ui/authoring/own-scenario/showing.ts'
import { keepSandboxes } from '../../ui/store/links/kept-sandboxes.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { revisit } from '../../ui/store/links/revisiting.ts'
import { newScenario } from '../../ui/store/own-scenario.ts'
import { testPage } from './page.ts'

export async function resolved(text) {
  const document = libraryDocument(systemIn(text))
  const result = await resolveText(document, text)
  if (!result.ok) throw new Error(result.problems[0].sentence)
  return { document, text, resolution: result.resolved }
}

/** An empty scenario without a text, like those that 1.10.0 has stored. */
export async function beginScenario(store) {
  const document = libraryDocument('whole-system')
  const machines = { workstations: 2, pool: 4, fileServers: 3, printers: 0 }
  const inputs = {
    ...defaultInputs(document),
    parameters: { ...document.sessionParameters, ...machines },
    interventions: [{ time: 0, action: 'type', target: 'W1', text: '' }],
  }
  openAtEnd(store, { document, authored: false, inputs, ownScenario: newScenario() })
}

export function scenarioTab({ plays = true } = {}) {
  const page = testPage(libraryDocument, { plays })
  const { store, state, act, finish } = page
  keepSandboxes(store)
  keepScenarios(store)
  const type = (text, host = 'W1') => act((s) => s.typeLine(host, text))
  return {
    ...page,
    type,
    lines: () => state().inputs.interventions.flatMap(({ text }) => text || []),
    async make(title, ...lines) {
      await finish(beginScenario(store))
      if (title) await act(() => reword(store, { title }))
      for (const line of lines) await type(line)
    },
    /** Opens a text as a new scenario, and stores it. */
    async write(text) {
      const written = await resolved(text)
      await act(() => openResolved(store, written))
      await act(() => reword(store, {}))
    },
    async follow(link) {
      const { opening } = await readLink(link, libraryDocument)
      await act(() => revisit(store, opening))
    },
  }
}
