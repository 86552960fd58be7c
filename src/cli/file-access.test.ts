// @slow
import { spawnSync } from 'node:child_process'
import {
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { command } from '../testing/runs/command.ts'
import { writeParts } from './file-access.ts'

let folder = ''
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'files-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

const TEXT = 'title Café\nsystem lost-reply\nA add 5\n'

function written(name, bytes, options) {
  writeFileSync(join(folder, name), bytes, options)
  return join(folder, name)
}

function* untilTheDiskIsFull() {
  yield 'the first half'
  throw Object.assign(new Error('full'), { code: 'ENOSPC' })
}

test('a failed write keeps the earlier file, and leaves no other', () => {
  const earlier = written('earlier.svg', 'good')
  for (const path of [earlier, join(folder, 'new.svg')])
    expect(() => writeParts(path, untilTheDiskIsFull())).toThrow('the disk is full')
  expect([readdirSync(folder), readFileSync(earlier, 'utf8')]).toEqual([['earlier.svg'], 'good'])
})

test('a write goes through a symbolic link, and keeps the permissions', () => {
  const [target, link] = [written('a.svg', 'old', { mode: 0o600 }), join(folder, 'link.svg')]
  const { mode } = statSync(target)
  symlinkSync(target, link)
  writeParts(link, ['n', 'ew'])
  expect([readFileSync(target, 'utf8'), statSync(target).mode]).toEqual(['new', mode])
  expect(lstatSync(link).isSymbolicLink()).toBe(true)
})

test.each(['draw', 'run'])('%s refuses a text in Windows-1252', async (name) => {
  const path = written('a.txt', Buffer.from(TEXT, 'latin1'))
  expect(await command(name, '--file', path)).toEqual({
    status: 2,
    out: '',
    err: `${path}: The text is not in UTF-8. Save it again with that encoding.\n`,
  })
})

test('a text in UTF-16 is drawn, and a makefile in Windows-1252 runs', async () => {
  const text = written('a.txt', Buffer.from(`\uFEFF${TEXT}`, 'utf16le'))
  expect((await command('draw', '--file', text, '--out', '-')).out).toContain('Café')
  const makefile = written('Makefile', Buffer.from('# Café\nall:\n\tcc a.c\n', 'latin1'))
  expect((await command('run', '--file', makefile)).status).toBe(0)
})

test('--file - reads standard input', () => {
  const words = ['scripts/sim.mjs', 'draw', '--file', '-']
  const { status, stdout } = spawnSync(process.execPath, words, { input: TEXT, encoding: 'utf8' })
  expect([status, stdout.includes('Café')]).toEqual([0, true])
})
