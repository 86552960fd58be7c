/** A tab in which somebody makes or opens a scenario of their own. */

import { resolveText } from '../../many-runs/text/resolve.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { systemIn } from '../../scenario/text/parse.ts'
import { keepScenarios, reword } from '../../ui/authoring/own-scenario/keeping.ts'
import { beginScenario } from '../../ui/authoring/own-scenario/opening.ts'
import { openResolved } from '../../ui/authoring/own-scenario/showing.ts'
import { keepSandboxes } from '../../ui/store/links/kept-sandboxes.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { revisit } from '../../ui/store/links/revisiting.ts'
import { testPage } from './page.ts'

export async function resolved(text) {
  const document = libraryDocument(systemIn(text))
  const result = await resolveText(document, text)
  if (!result.ok) throw new Error(result.problems[0].sentence)
  return { document, text, resolution: result.resolved }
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
