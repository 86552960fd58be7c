// A stored highlight or tie marks the same shapes as when it was recorded, whatever their labels are now.
import { expect, test } from 'vitest'
import { sampleOf } from '../harness/sweep-size.ts'
import { highlightedIn, picturesOf, RECORDED, SOURCES } from './stored-highlights.ts'

export const REWORDING_ADVICE =
  'If you have reworded a label, add a row to src/scenario/upgrade/former-labels.ts'

/** Call it beside the lesson's other tests, whose runs and drawings it shares. */
export function testHighlights({ id }: { readonly id: string }): void {
  const own = RECORDED.filter(({ scenario }) => scenario === id)
  // A saved file needs runs of its own, so only a sample of them is drawn.
  const files = sampleOf(own.filter(({ source }) => source === 'files'))
  for (const { source, index, pictures } of [
    ...own.filter(({ source }) => source !== 'files'),
    ...files,
  ])
    test(`the highlights of ${source} ${index} mark the same shapes`, async () => {
      const opened = await SOURCES[source]()[index].open()
      const stored = picturesOf(opened.document)
      for (const [name, recorded] of Object.entries(pictures)) {
        const found = stored.find((each) => each.name === name)
        expect(found, `${name} has lost its highlights`).toBeDefined()
        const today = await highlightedIn(opened, found)
        // A corrected run has other events. The baseline requires a new revision for it.
        if (today[0] !== recorded[0]) continue
        const message = `${name}: ${JSON.stringify(found.picture)}. ${REWORDING_ADVICE}`
        expect.soft(today, message).toEqual(recorded)
      }
    })
}
