// @slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { limitRecordsTo } from '../testing/harness/record-limit.ts'
import { command } from '../testing/runs/command.ts'

const TOO_LONG = /^The run is too long: it passes the limit of [\d.]+ million records after /m
const ETHERNET = ['ethernet-under-load', '--set=stations=256', '--set=runMs=100000']

const folder = mkdtempSync(join(tmpdir(), 'long-runs-'))
afterAll(() => rmSync(folder, { recursive: true }))

test.each([['what-if', '--fault=crash'], ['run', '--explain'], ['rules']])(
  '%s refuses a run as soon as it has passed the limit of records',
  async (name, ...options) => {
    limitRecordsTo(20_000)
    const { status, out, err } = await command(name, ...ETHERNET, ...options)
    expect({ status, out }).toEqual({ status: 2, out: '' })
    expect(err).toMatch(TOO_LONG)
    expect(Number(/after ([\d.]+) s/.exec(err)[1])).toBeLessThan(1)
  },
)

test('a run that is not explained may pass the limit', async () => {
  limitRecordsTo(1000)
  const { status, out } = await command('run', 'ethernet-under-load')
  expect(status).toBe(0)
  expect(JSON.parse(out)).toMatchObject({ endReason: 'time', simulatedNs: 400e6 })
})

test('a fault that leads to endless retries costs only its own window, which is not called wrong', async () => {
  const post = (to, message) => ({ post: { to, message } })
  const wait = { take: { timeoutMs: 5 }, on: { ACK: [{ let: 'done = true' }] }, timeout: [] }
  const client = [{ let: 'done = false' }, { while: 'not done', do: [post('bank', 'ASK'), wait] }]
  const bank = [{ while: 'true', do: [{ take: true }, post('sender', 'ACK')] }]
  const file = join(folder, 'retries.json')
  const processes = [
    { name: 'client', host: 'A', args: { do: client } },
    { name: 'bank', host: 'B', args: { do: bank } },
  ]
  const hosts = [{ name: 'A' }, { name: 'B' }]
  writeFileSync(file, JSON.stringify({ title: 'Retries', hosts, processes }))
  limitRecordsTo(20_000)
  const { status, out } = await command('what-if', '--file', file, '--fault=crash')
  const { complete, windows } = JSON.parse(out)
  expect({ status, complete }).toEqual({ status: 0, complete: true })
  expect(windows.filter(({ target }) => target === 'B')).toMatchObject([
    { result: 'unknown', verdict: null, title: 'The run becomes too long to judge' },
    { verdict: 'no effect' },
  ])
})

test('Check prints a counterexample that is too long to explain', async () => {
  limitRecordsTo(10)
  const selection = ['lost-reply', '--set=duplicateTable=off', '--runs=200', '--workers=1']
  const { status, out, err } = await command('check', ...selection)
  expect(status).toBe(1)
  expect(JSON.parse(out)).toMatchObject({ found: true, explanation: null })
  expect(err).toMatch(TOO_LONG)
})

test('a slow sweep reports its progress on standard error', async () => {
  let nowMs = 0
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += 5000))
  onTestFinished(() => clock.mockRestore())
  const options = ['--switch=stations=2,3', '--metric=goodputMbps', '--seeds=1']
  const { out, err } = await command('sweep', 'ethernet-under-load', ...options)
  expect(err).toBe('Finished 0 of 2 runs…\nFinished 1 of 2 runs…\n')
  expect(JSON.parse(out).points).toHaveLength(2)
})
