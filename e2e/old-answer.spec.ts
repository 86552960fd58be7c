// The page's verdict on an answer is the one that marking gives.
import { first } from '../src/testing/fixtures/answers/counter.ts'
import { applyEdits } from '../src/testing/fixtures/answers/edits.ts'
import { expect, test } from './page.ts'
import { defaultInputs, encodeLink, libraryDocument, USUAL_VIEW } from './product.ts'

test.use({ reducedMotion: 'reduce' })

test('an answer in an earlier release’s link meets today’s invariants', async ({ app, page }) => {
  const library = libraryDocument('repair-counter')
  const { goal, hint, starter } = library.exercise
  const protocol = applyEdits(starter, first.wrong['six after 70 ms'])
  const document = { ...library, protocol, exercise: { goal, hint, starter } }
  const place = { cursor: { time: 0, ordinal: -1 }, selection: null, view: USUAL_VIEW }
  await app.open(encodeLink({ document, inputs: defaultInputs(document), ...place }).slice(1))
  const task = page.getByRole('region', { name: 'Exercise' })
  await expect(task).toContainText('Also required')
  await expect(page.getByRole('status', { name: 'Result' })).toContainText(
    'only if messages can have brought',
    {
      timeout: 60_000,
    },
  )
  await expect(task).toContainText('Not solved')
})
