import { expect, test } from 'vitest'
import { manual } from '../../../scripts/vite/manual.ts'

test('the manual keeps the released addresses of renamed systems', () => {
  const pages = new Map()
  manual().generateBundle.call({ emitFile: ({ fileName, source }) => pages.set(fileName, source) })
  for (const [former, title] of [
    ['capacity', 'File server capacity'],
    ['structure', 'Kernel structure'],
    ['transfer', 'Whole-file and page transfer'],
  ]) {
    expect(pages.get(`manual/src/systems/${former}/README.html`)).toContain(`<title>${title}<`)
    expect(pages.get(`manual/src/systems/${former}/REFERENCE.html`)).toContain('<title>Reference: ')
  }
})
