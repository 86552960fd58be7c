// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { textsAfter } from '../../../../testing/library/sandbox-frames.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'

const document = libraryDocument('andrew-or-nfs')
const [WRITE, READ] = document.byHand.buttons.map(({ calls }) => calls[0])
const at = (time: string, calls: string): string[] =>
  calls.split('; ').map((call) => `${time}:call:${call}`)

test('AFS needs the server for the first read and after a change', async () => {
  const column = await columnAfter(document, [READ, READ, WRITE, READ])
  expect(column.filter((line) => /^↳ R (fetches|uses)/.test(line))).toEqual(
    ['it has no cached copy', 'it still holds a callback', 'out of date'].map((words) =>
      expect.stringContaining(words),
    ),
  )
})

test('a read that fails says why', async () => {
  const column = await columnAfter(document, [`isolate:R; ${READ}`], { design: 'nfs' })
  expect(column[1]).toMatch(/^↳ R reports an error.*S does not answer/)
})

test('after a write, no call heads the Diagram, and the stage marks the outdated copy', async () => {
  const { model, stageAt } = await sandboxRun(document, [...at('2s', READ), ...at('3s', WRITE)])
  expect(model.phases.slice(-2).map(({ text }) => text)).toEqual(['E: close', ''])
  expect(stageAt(2900, 'R')).toContain('cached copy')
  expect(stageAt(5000, 'R')).toContain('outdated copy')
  expect(stageAt(5000, 'E')).toContain('has saved')
})

test('a crashed server keeps the version on its disk', async () => {
  const [stage] = await textsAfter(document, ['crash:S'])
  expect(stage.join()).toContain('crashed,file on disk,version 0')
})

test('the stage has no idle workstation for the benchmark', async () => {
  const [stage] = await textsAfter(document, [READ])
  expect(stage).toContain('R')
  expect(stage).not.toContain('Benchmark')
})

test('a failed open is listed before the refusals that follow from it', async () => {
  const column = await columnAfter(document, [`crash:S; ${READ}`])
  expect(column.join('\n')).toMatch(/R cannot open the file.\nR refuses “read”/)
})

test('calls that overlap share the heading', async () => {
  const { model } = await sandboxRun(document, [...at('2s', READ), ...at('2.001s', WRITE)])
  expect(model.phases.map(({ text }) => text)).toContain('R: open, E: open')
})
