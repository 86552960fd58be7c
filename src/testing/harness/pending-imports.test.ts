import { documents } from 'virtual:library'
import { expect, test } from 'vitest'

test('the imports of a virtual module are reported, so that a page’s test waits for them', () => {
  expect(String(documents['lost-reply'])).toContain('trackImport')
})
