import { expect, test } from 'vitest'
import { corpus } from './corpus.ts'
import { screenFacts } from './screen-facts.ts'

test.for(corpus('screens'))('the link of $release to $name opens that screen', async (entry) => {
  expect(await screenFacts(entry.link), entry.link).toMatchObject(entry.facts)
})
