// @slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { command } from '../testing/runs/command.ts'

const LOST_REPLY = 'src/testing/fixtures/texts/lost-reply.txt'
const folder = mkdtempSync(join(tmpdir(), 'texts-'))
afterAll(() => rmSync(folder, { recursive: true }))

function file(name, text) {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const resultsOf = ({ lines }) => lines.map(({ result }) => result)

test('run gives each line its instant and result, and the compared run', async () => {
  const { out, status } = await command('run', '--file', LOST_REPLY)
  const run = JSON.parse(out)
  expect(status).toBe(1)
  expect(resultsOf(run)).toEqual(['110 (executed twice)', 'lost', '110'])
  expect(run.lines[1]).toMatchObject({
    line: 7,
    text: 'drop REPLY from S to A',
    atMs: expect.closeTo(4.5, 1),
  })
  expect(resultsOf(run.compared)).toEqual(['105', 'lost', '105'])
  expect(run.compared.violations).toEqual([])
  const cured = await command('run', '--file', LOST_REPLY, '--set', 'duplicateTable=kept')
  expect(cured.status).toBe(0)
  expect(JSON.parse(cured.out)).toMatchObject({
    fingerprint: run.compared.fingerprint,
    lines: run.compared.lines,
  })
})

test('a line that does not occur is reported, in a file of any name and encoding', async () => {
  const text = Buffer.from('\ufeffSystem lost-reply\r\nA add 5\r\ndrop YES\r\n', 'utf16le')
  const { out, err, status } = await command('run', '--file', file('lines.yaml', text))
  expect([status, JSON.parse(out).lines[1].atMs]).toEqual([0, null])
  expect(err).toMatch(/^Line 3: No such message .* “ADD 5 \(#1\)” and “REPLY 105”\.\n$/)
})

test.each([
  [' \n', /^The file .* is empty\.\n$/],
  ['system lost-repyl', /^Line 1: .* the nearest is lost-reply\./],
  ['\nsystem parallel-make', /^Line 2: The lesson “parallel-make” has no Sandbox, .* lost-reply/],
  ['system lost-reply\nA ad 5\ncrash X', /^Line 2: .* the nearest is add\. Line 3: /],
])('%j is refused', async (text, sentence) => {
  expect(await command('run', '--file', file('wrong.txt', text))).toEqual({
    status: 2,
    out: '',
    err: expect.stringMatching(sentence),
  })
})

test('a makefile may have a rule for “system”', async () => {
  const { out } = await command(
    'run',
    '--file',
    file('rules', 'system: part\n\ttouch system\npart:\n\ttouch part\n'),
  )
  expect(JSON.parse(out).jobs).toHaveLength(2)
})

test('sweep resolves the lines for each value', async () => {
  const { out } = await command(
    'sweep',
    '--file',
    LOST_REPLY,
    '--switch=duplicateTable=off,kept',
    '--metric=invariantViolations',
    '--seeds=2',
  )
  expect(JSON.parse(out).points.map(({ values }) => values)).toEqual([
    [1, 1],
    [0, 0],
  ])
})

test.each([
  ['what-if', '--fault=lose'],
  ['rules', '--followed'],
  ['cuts', '--json'],
  ['check', '--runs=20', '--workers=1'],
])('%s reads a text', async (...words) => {
  const { out, err } = await command(...words, '--file', LOST_REPLY)
  expect(out, err).not.toBe('')
})
