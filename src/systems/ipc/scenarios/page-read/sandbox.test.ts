import { expect, test } from 'vitest'
import { callMarks } from '../../../../analysis/sandbox/drawn-model.ts'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { pageRead } from './document.ts'

test.each([
  ['on', 512],
  ['off', 512],
  ['on', 3072],
])(
  'with piggybacking %s, a written page of %d bytes survives a crash',
  async (segments, pageBytes) => {
    const { operations, stageAt, violations } = await sandboxRun(
      pageRead,
      [
        '1ms:call:W:write 2 7',
        '50ms:crash:F',
        '60ms:reboot:F',
        '70ms:call:W:read 1',
        '70ms:call:W:read 2',
      ],
      { segments, pageBytes },
    )
    expect(operations()).toEqual(['write 2 7: written', 'read 1: reads 0', 'read 2: reads 7'])
    expect(stageAt(55, 'F')).toEqual(['page 1 = 0', 'page 2 = 7', 'page 3 = 0'])
    expect(stageAt(200, 'W')).toEqual(['F has no access', 'page 2 = 7', 'other data'])
    expect(violations).toEqual([])
  },
)

test('the checks judge the user’s reads', async () => {
  const { stageAt, violations } = await sandboxRun(
    pageRead,
    ['1ms:call:W:read 1', '50ms:call:W:read 1'],
    { trespass: 'outside', grantCheck: 'off' },
  )
  expect(violations).toContain('segment-bounds')
  expect(stageAt(200, 'W')).toContain('overwritten')
})

test('the Diagram says what the numbers of a call and of an ACK mean', async () => {
  const actions = ['1ms:call:W:read 1', '2ms:lose:*/DATA.2', '200ms:call:W:write 1 2']
  const { model } = await sandboxRun(pageRead, actions, { pageBytes: 3072, segments: 'off' })
  const marks = callMarks(model, actions.map(parseFault))
  expect(marks.map(({ label }) => label)).toEqual(['read page 1', 'write 2 to page 1'])
  expect(model.unfolded.all.map(({ label }) => label)).toContain('ACK, needs 2')
})

test('the second question names the parameter that its answer changes', () => {
  const [, { question, values }] = pageRead.byHand.questions
  const changed = pageRead.switches.filter(({ key }) => key in values)
  expect(changed).toHaveLength(1)
  expect(question).toContain(`Under Parameters, set the ${changed[0].label.toLowerCase()} to`)
})
