/** A tab in which somebody makes or opens a scenario of their own. */
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { keepScenarios, reword } from '../../ui/authoring/own-scenario/keeping.ts'
import { beginScenario } from '../../ui/authoring/own-scenario/opening.ts'
import { keepSandboxes } from '../../ui/store/links/kept-sandboxes.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { revisit } from '../../ui/store/links/revisiting.ts'
import { testPage } from './page.ts'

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
    async follow(link) {
      const { opening } = await readLink(link, libraryDocument)
      await act(() => revisit(store, opening))
    },
  }
}
