// @slow
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { command } from '../runs/command.ts'

async function expectFigure(file, figure) {
  const { status, out } = await command('draw', '--file', file)
  expect(status).toBe(0)
  if (process.env.UPDATE_GOLDEN === '1') writeFileSync(figure, out)
  expect(readFileSync(figure, 'utf8')).toBe(out)
}

test('the README’s figure is what its command draws; `npm run docs` renews it', async () => {
  const [, file] = /sim -- draw --file (\S+)/.exec(readFileSync('README.md', 'utf8'))
  await expectFigure(file, 'docs/lost-reply.svg')
})

test('the manual’s downward figure is that of its example', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'manual-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const example = readFileSync('src/scenario/examples/isolated-leader.txt', 'utf8')
  writeFileSync(join(folder, 'text.txt'), `${example}\ntime down`)
  await expectFigure(join(folder, 'text.txt'), 'docs/isolated-leader.svg')
})
