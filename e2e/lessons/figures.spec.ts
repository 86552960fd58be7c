import { expect, test } from '../page.ts'
import { encodeLink, libraryDocument, USUAL_VIEW } from '../product.ts'
import { LAPTOP, PICTURE, settled } from './walk.ts'

test.use({ viewport: LAPTOP })

const { predictions, runs, takeaway, ...base } = libraryDocument('pipeline')
const sweep = {
  id: 'small',
  title: 'A small sweep',
  x: { switch: 'bufferRecords', values: [0, 4] },
  metrics: ['throughputPerSecond'],
  seeds: 1,
}
const step = {
  id: 'plot',
  title: 'The plot',
  text: 'A plot.',
  at: { ms: 0 },
  figures: ['plot:small'],
}
const link = encodeLink({
  inputs: {
    scenario: base.id,
    revision: base.revision,
    parameters: {},
    seed: 1,
    interventions: [],
  },
  document: { ...base, predictions: [], sweeps: [sweep], story: [step] },
  cursor: { time: 0, ordinal: -1 },
  selection: null,
  view: USUAL_VIEW,
}).replace(/^(#?s=)?/, 's=')

test('a step that shows a sweep settles when the plot is drawn', async ({ app, page }) => {
  await app.open(link)
  expect((await settled(page)).problems).toEqual([])
  expect(await page.locator(PICTURE).getByLabel(sweep.title).locator('desc').textContent()).toMatch(
    /\d at .* 0, .*\d at .* 4/,
  )
})
