import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { slideOf } from '../../testing/library/lesson-pages.ts'
import { SLIDE_SIZES } from '../../testing/library/slides.ts'
import { LessonSvg } from './lesson-svg.tsx'

test('a screen reader is told the events of a second run, which have no buttons', async () => {
  const { runs } = await slideOf('lost-reply', 'lost')
  const svg = renderToStaticMarkup(createElement(LessonSvg, { runs, size: SLIDE_SIZES[0] }))
  expect(svg.match(/(?<=<desc>)[^<]*/g).at(-1)).toBe(
    'A sends ADD 5 (#1) to S. ADD 5 (#1) does not reach S.',
  )
})
