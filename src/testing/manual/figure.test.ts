import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { command } from '../runs/command.ts'

const FIGURE = 'docs/lost-reply.svg'

test('the README’s figure is what its command draws; `npm run docs` renews it', async () => {
  const [, file] = /sim -- draw --file (\S+)/.exec(readFileSync('README.md', 'utf8'))
  const { status, out } = await command('draw', '--file', file)
  expect(status).toBe(0)
  if (process.env.UPDATE_GOLDEN === '1') writeFileSync(FIGURE, out)
  expect(readFileSync(FIGURE, 'utf8')).toBe(out)
})
