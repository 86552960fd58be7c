// @slow
import { expect, test } from 'vitest'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'
import { stage } from '../../../testing/experiments/staged.ts'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'

test.each([
  ['nobody-holds-the-list', 'crash', 'worker: stale | worker2: stale | helper |'],
  ['nobody-holds-the-list', 'message', 'to worker2'],
  ['first-reply', 'sent', 'S3 | x = 1 | has #1'],
  ['first-reply', 'answer to missed', 'S3 | x = 1 | missed #1'],
  ['k-of-n-replies', 'answer to twice', 'R2 | x = 2 | #1 twice'],
  ['k-of-n-replies', 'end', 'R1 ? | R2 ? | R3 ?'],
  ['k-of-n-replies', 'answer to crashed', 'R1 ? | R2 | R3'],
  ['job-as-a-group', 'end', 'W1 master: ACK | W1 worker: ACK'],
  ['multicast-or-unicast', 'answer to bystander', '0.348 ms'],
  ['multicast-or-unicast', 'answer to time', '+8 ms'],
  ['reply-implosion', 'taken', 'M5 | replied'],
  ['reply-implosion', 'taken', 'receive buffers | M6 | M5'],
])('%s, %s: the picture says “%s”', async (lesson, slide, texts) => {
  expect(await textsOfSlide(lesson, slide)).toContain(texts)
})

test('by hand, the job’s outline follows its members', async () => {
  const { run } = await stage('job-as-a-group', 1000, 'O:create 2', { restart: 'on' })
  const outlined = run.model.cards.filter(({ memberships }) =>
    memberships?.all.some(({ group }) => group === 'Hosts of the job’s process group'),
  )
  expect(outlined.map(({ name }) => name)).toEqual(['W1', 'W2'])
})

test.each([
  ['replies', 'R2, R3, R3', 'false OK'],
  ['members', 'R2, R3', 'failed'],
])('a client that counts %s shows %s, and then “%s”', async (counts, counted, result) => {
  const parameters = { members: 3, k: 3, lossPercent: 0, counts }
  const { row, model } = await readScreen('k-of-n-replies', ['1ms:crash:R1'], parameters)
  const { statuses } = model.cards.find(({ name }) => name === 'A')
  const cells = row('A', 'Counted')
  expect(cells[cells.indexOf('', 1) - 1]).toBe(counted)
  expect(statuses.map(({ text }) => text)).toContain(result)
})

const withSecondUpdateLost = (lateReplies) =>
  readScreen('first-reply', ['0ms:lose:A.client/send2/SEND.1'], {
    lossPercent: 0,
    members: 2,
    serviceSpreadMs: 50,
    nextSendMs: 5,
    lateReplies,
  })

test('a replica that works on a resent update no longer misses it', async () => {
  const { row } = await withSecondUpdateLost('discarded')
  expect(row('S2', 'Updates').join(', ')).toContain('missed #2, applying #2, has #2')
})

test('a client that takes a late ACK shows its sender', async () => {
  const { model } = await withSecondUpdateLost('accepted')
  const { stageRows } = model.cards.find(({ name }) => name === 'A')
  const { history } = stageRows.find(({ label }) => label === 'Counted')
  const [, second] = recordsOf(model.trace, ['sendClose']).filter(
    ({ host, name }) => host === 'A' && name.startsWith('send'),
  )
  expect(history.find(({ at }) => at === second.index).chips).toMatchObject([{ text: 'S1' }])
})
