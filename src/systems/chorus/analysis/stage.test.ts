import { expect, test } from 'vitest'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'

test.each([['chorus-ports', 'migrate', 'S2 | port P | queue | m3 | actor: busy with m2']])(
  '%s, %s: the picture says “%s”',
  async (lesson, slide, texts) => {
    expect(await textsOfSlide(lesson, slide)).toContain(texts)
  },
)
