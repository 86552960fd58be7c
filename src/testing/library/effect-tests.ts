// Each parameter that the page lists first says why the result moves, and no such sentence is out of reach.
import { expect, test } from 'vitest'
import { storyParameters } from '../../scenario/document/story/story-parameters.ts'
import { exampleOf } from './effect-examples.ts'

const MOST_WORDS = 40

export function testEffects(document) {
  const { effects = [] } = document

  test('each parameter that the story uses has an effect', () => {
    const keys = storyParameters(document).map(({ key }) => key)
    expect(keys.filter((key) => !effects.some((each) => each.switch === key))).toEqual([])
  })

  test('each effect is short, and is shown for a real change', () => {
    expect(effects.filter(({ text }) => text.split(' ').length > MOST_WORDS)).toEqual([])
    expect(effects.filter((each) => !exampleOf(document, each))).toEqual([])
  })
}
