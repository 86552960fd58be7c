// @slow
// Files, links and options as people really save, paste and type them.
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { FORMAT } from '../scenario/document/format.ts'
import { checksum } from '../sharing/links/encoding.ts'
import { decodeLink } from '../sharing/links/link.ts'
import { command } from '../testing/runs/command.ts'

const folder = mkdtempSync(join(tmpdir(), 'one-machine-'))
afterAll(() => rmSync(folder, { recursive: true }))
function file(name, content = '') {
  const path = join(folder, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
  return path
}
const run = async (...words) => JSON.parse((await command('run', ...words)).out)
const SAMPLE = 'e2e/fixtures/teacher.scenario.json'
const json = readFileSync(SAMPLE, 'utf8')

test.each([
  ['no-break spaces', json.replace(/^ +/gm, '\u00a0')],
  ['a Markdown fence', `\`\`\`json\n${json}\`\`\`\n`],
  ['UTF-16 LE', Buffer.from(`\ufeff${json}`, 'utf16le')],
  ['UTF-16 BE', Buffer.from(`\ufeff${json}`, 'utf16le').swap16()],
])('a scenario with %s runs', async (_, content) => {
  expect(await run('--file', file('scenario.txt', content))).toEqual(await run('--file', SAMPLE))
})

test.each([
  [Buffer.from('{}', 'utf16le').toString(), 'save the file as UTF-8'],
  ['{"a": "b”,\n"c": 1}', 'column 9: quotes must be straight'],
  ['{"a": "b”, "c": 1}', 'column 9: quotes must be straight'],
  ['{"ms": 1,5}', 'write 1.5'],
  ['{"format": "1"}', 'leave out the quotes'],
  [`{"news": 1, "format": ${FORMAT + 1}}`, 'a newer One Machine'],
])('%j: %s', async (text, message) => {
  expect((await command('run', '--file', file('bad.json', text))).err).toContain(message)
})

test.each([
  ['--at=250μs:crash:S', '--at', '250us:crash:S'],
  ['--at=.5 MS: Crash: S', '--at', '500us:crash:S'],
  ['--at=1ms:pause:S=5ms', '--at', '1ms:pause:S=5000'],
  ['--at=1ms:slow:S=50%', '--at', '1ms:slow:S=50'],
  ['--set=duplicatetable = OFF', '--set', 'duplicateTable=off'],
  ['--seed=7', '--seed', '7'],
])('%s means %s %s', async (typed, ...plain) => {
  expect(await run('lost-reply', typed)).toEqual(await run('lost-reply', ...plain))
})

test('a file name in place of a scenario points to --file', async () => {
  expect((await command('run', 'my.json')).err).toContain('--file my.json')
})

const body = '1p.lost-reply@1!seed=7!t=1234567.123456'
const link = `https://example.org/?s=course#s=${body}.${checksum(body)}`
test.each([
  `${link}?utm_source=x`,
  `${link}&utm_source=x`,
  `${link}<${link}>`,
  `&lt;${link}&gt;`,
  `${link}thanks`,
  `https://example.org/?url=${encodeURIComponent(link)}&amp;data=05`,
  `See ${link.slice(0, 50)}\n${link.slice(50)} for more`,
  `${link} ${'word '.repeat(20_000)}`,
])('a complete link opens whatever follows it (%#)', (text) => {
  expect(decodeLink(text).state).toMatchObject({ inputs: { seed: 7 }, cursor: { ordinal: 123456 } })
})

test('a makefile sees its directory, and nothing outside it', async () => {
  const path = file(
    'app/Makefile',
    '# App\ninclude c.mk\n-include ../out.mk link.mk link/out.mk\nall: $O\nother: $X',
  )
  file('app/c.mk', 'O = $(subst .c,.o,$(wildcard src/*.c))')
  file('app/src/a.c')
  const outside = file('out.mk', 'O += outside.o')
  // Windows needs a privilege for a symbolic link, but none for a junction.
  symlinkSync(dirname(file('other/out.mk', 'O += other.o')), join(folder, 'app/link'), 'junction')
  if (process.platform !== 'win32') symlinkSync(outside, join(folder, 'app/link.mk'))
  expect(await run('--file', path)).toMatchObject({ jobs: ['src/a.o'], notes: [] })
  expect((await run('--file', dirname(path), '--goal=other', '--var=X=x.o')).jobs).toEqual(['x.o'])
})

test('--var is written as on make’s command line', async () => {
  const path = file('var.mk', 'A = a.o\nO = b.o\nall: $O')
  expect((await run('--file', path, '--var=O:=c.o')).jobs).toEqual(['c.o'])
  expect((await run('--file', path, '--var=O=$(A) c.o')).jobs).toEqual(['a.o', 'c.o'])
  expect((await command('run', '--file', path, '--var=O+=c.o')).err).toContain('“O+” is not')
})

const TEN_THOUSAND =
  'D = 0 1 2 3 4 5 6 7 8 9\nH := $(foreach d,$D,$(D:%=%$d))\nT := $(foreach h,$H,$(H:%=%$h))\n'
test.each([
  ['prerequisites', `${TEN_THOUSAND}$T: $(T:=.c)`, '300,000 prerequisites'],
  ['long recipes', `${TEN_THOUSAND}a: $T\n$T:\n${'\t:\n'.repeat(2000)}`, '500,000 recipe lines'],
  [
    'inputs named only in recipes',
    `${TEN_THOUSAND}K := $(H:=.h) $(H:=.c)\na: $K $T\n$T:\n\tcc $K`,
    'more than 600,000 files',
  ],
  ['nested loops', `${TEN_THOUSAND}a: $(foreach t,$T,$T)`, 'grow without end'],
  [
    'empty doubling',
    `${Array.from({ length: 40 }, (_, i) => `V${i + 1} = $(V${i})$(V${i})\n`).join('')}a: $(V40)`,
    'grow without end',
  ],
])('refused within a 128 MB heap: %s', (_, text, message) => {
  const args = [
    '--max-old-space-size=128',
    'scripts/sim.mjs',
    'run',
    '--file',
    file('large.mk', text),
  ]
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(message),
  })
})

test('exports leave the result unchanged, and do not overwrite the input', async () => {
  const [pcap, trace, input] = [file('a.pcapng'), file('a.json'), file('input.json', json)]
  expect(await run('lost-reply', '--pcap', pcap, '--trace', trace)).toEqual(await run('lost-reply'))
  expect(readFileSync(pcap).readUInt32LE(8)).toBe(0x1a2b3c4d)
  expect(JSON.parse(readFileSync(trace, 'utf8')).otherData.id).toBe('lost-reply')
  expect((await command('run', '--file', input, '--trace', input)).status).toBe(2)
  expect(readFileSync(input, 'utf8')).toBe(json)
})

test('a lecture is named as one, with the way to run a page of it', async () => {
  const lessons = [{ title: 'Commit', link: '#s=1p.two-phase-commit@3!t=0.j5v30p' }]
  const text = JSON.stringify({ format: 'one-machine-lecture-1', title: 'Mine', lessons })
  const { status, err } = await command('run', '--file', file('mine.lecture.json', text))
  expect([status, err]).toEqual([2, expect.stringMatching(/is a lecture, not a scenario.*--link/)])
})
