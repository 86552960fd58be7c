// @slow
import { expect, test } from 'vitest'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { document } from './document.ts'

test('a client whose request is lost can be made to ask again', async () => {
  const steps = ['crash:S; C1:synchronize 40', 'reboot:S']
  expect(await columnAfter(document, steps)).toContain('[C1 asks again]')
  const column = await columnAfter(document, [...steps, 'C1:synchronize'])
  expect(column).not.toContain('[C1 asks again]')
  expect(column.join()).toContain('C1 corrects its clock by −40 ms')
})
