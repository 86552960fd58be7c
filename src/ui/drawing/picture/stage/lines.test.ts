import { expect, test } from 'vitest'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { SLIDE_SIZES, slidesOf } from '../../../../testing/library/slides.ts'
import { sceneOf } from '../scene.ts'
import { along, centreOf } from '../sketch.ts'

test('a cut is drawn once, on the line between its two machines', async () => {
  const slides = await slidesOf(libraryDocument('store-and-forward'))
  const { runs } = slides.find(({ name }) => name === 'ask-cut')
  const { targets } = sceneOf(runs, undefined, SLIDE_SIZES[0])[0].sketch
  const placeOf = (name) => centreOf(targets.find(({ entity }) => entity === name).box)
  expect(targets.filter(({ type }) => type === 'partition')).toHaveLength(1)
  expect(placeOf('line-1')).toEqual(
    along(placeOf('GA'), placeOf('G1'), 0.5).map((each) => expect.closeTo(each)),
  )
})
