import { expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { slidesOf } from '../../testing/library/slides.ts'
import { legibleSize } from './legible-height.ts'

/** The picture's box on a phone of 390×844. */
const PHONE = { width: 390, height: 386 }

test.each(['stale-cache', 'lost-reply'])(
  'on a phone, every lane of %s is in view without scrolling',
  async (id) => {
    const heights = (await slidesOf(libraryDocument(id))).map(
      ({ runs }) => legibleSize(runs, PHONE).height,
    )
    expect(new Set(heights)).toEqual(new Set([PHONE.height]))
  },
)
