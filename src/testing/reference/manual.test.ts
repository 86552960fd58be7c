// @slow
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { manual } from '../../../scripts/vite/manual.ts'

const pages = new Map()
manual().generateBundle.call({ emitFile: ({ fileName, source }) => pages.set(fileName, source) })

function redirectOf(name, hash = '') {
  const [, script] = /<script>(.*)<\/script>/.exec(pages.get(`manual/docs/${name}.html`))
  return runInNewContext(script, { location: { hash, replace: (address) => address } })
}

test('a page that has moved redirects, and keeps an anchor that still exists', () => {
  expect(redirectOf('verification', '#mutants')).toBe('testing.html#mutants')
  expect(redirectOf('faults')).toBe('scenario-format.html#faults')
  expect(redirectOf('faults', '#no-such-heading')).toBe('scenario-format.html#faults')
})

test('the manual keeps the released addresses of renamed systems', () => {
  for (const [former, title] of [
    ['capacity', 'File server capacity'],
    ['structure', 'Kernel structure'],
    ['transfer', 'Whole-file and page transfer'],
  ]) {
    expect(pages.get(`manual/src/systems/${former}/README.html`)).toContain(`<title>${title}<`)
    expect(pages.get(`manual/src/systems/${former}/REFERENCE.html`)).toContain('<title>Reference: ')
  }
})

test('the anchor of a section that has moved leads to its new page', () => {
  expect(redirectOf('protocols', '#the-budget')).toBe('../../manual/docs/exercises.html#the-budget')
  expect(redirectOf('figures', '#the-engine')).toBe('../../manual/bench/README.html#the-engine')
  expect(redirectOf('lesson-view', '#highlights')).toBe('writing-a-system.html#highlights')
  expect(redirectOf('protocols', '#check')).toBeUndefined()
})
