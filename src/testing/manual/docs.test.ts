// @slow
/**
 * The pages for readers: every link leads to a file, every example runs, and every list of names is the code's own.
 * `npm run docs` regenerates the lists.
 */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import * as v from 'valibot'
import { expect, onTestFinished, test } from 'vitest'
import { cell, read, tableOf, updateGeneratedList } from '../../../scripts/lib/pages.mjs'
import { groupBy } from '../../base/group-by.ts'
import { main } from '../../cli/main.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { documentSchema } from '../../scenario/document/schema/schema.ts'
import { scriptSchema } from '../../scenario/document/script/script.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { DISK_PRESETS } from '../../simulation/hardware/disk/disk-presets.ts'
import { INTERFACE_PROFILES } from '../../simulation/hardware/ethernet/interface-profiles.ts'
import { NETWORK_PRESETS } from '../../simulation/hardware/ethernet/network-presets.ts'
import { LINK_PRESETS } from '../../simulation/hardware/network/presets.ts'
import { AMOEBA } from '../../simulation/kernel/costs/amoeba-costs.ts'
import { CAMELOT } from '../../simulation/kernel/costs/camelot-costs.ts'
import { SUN_PRESETS } from '../../simulation/kernel/costs/costs.ts'
import { either, usualCall } from '../../simulation/trace/calls.ts'
import { KEYS } from '../../ui/site/keyboard/keyboard.ts'
import { actionTable, fieldTables, operationTable, tagTable } from '../reference/format.ts'
import { scenarioJsonSchema } from '../reference/json-schema.ts'
import { trial } from '../runs/trial.ts'

const root = new URL('../../../', import.meta.url)
const docs = readdirSync(new URL('docs/', root)).map((name) => `docs/${name}`)
const pages = ['README.md', 'ARCHITECTURE.md', 'src/README.md', 'bench/README.md', ...docs].filter(
  (name) => name.endsWith('.md'),
)

// Links ----------------------------------------------------------------------------------------------
/** As a host of repositories names a heading. */
const anchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')

test.each(pages)('%s: each link leads to a file, and to a heading of it', (page) => {
  const text = read(page).replace(/```[\s\S]*?```/g, '')
  const links = [...text.matchAll(/\]\(([^)\s]+)\)/g)].map(([, link]) => link as string)
  const broken = links.filter((link) => {
    if (/^https?:/.test(link)) return false
    const { pathname, hash } = new URL(link, new URL(page, root))
    const file = new URL(pathname, root)
    if (!existsSync(file)) return true
    const headings = [...readFileSync(file, 'utf8').matchAll(/^#+ (.+)$/gm)].map(([, head]) => head)
    return hash !== '' && !headings.some((head) => `#${anchor(head as string)}` === hash)
  })
  expect(broken).toEqual([])
})

test.each(pages)('%s: each file of the sources that it names is there', (page) => {
  const named = [...read(page).matchAll(/`([\w.-]+\/[\w./-]+)`/g)].map(([, name]) => name as string)
  const isThere = (name: string) =>
    ['', 'src/'].some((folder) => existsSync(new URL(folder + name, root)))
  // What a build writes, a package, and things of a run are none.
  const files = named.filter((name) => /\.(ts|tsx|mjs|json|txt)$|^src\//.test(name))
  expect(files.filter((name) => !isThere(name))).toEqual([])
})

test('the README names every page, and a page shows every picture', () => {
  const isLinked = (file: string) =>
    read('README.md').includes(`](${file})`) ||
    (!file.endsWith('.md') && pages.some((page) => read(page).includes(`](${basename(file)})`)))
  expect(docs.filter((file) => !isLinked(file))).toEqual([])
})

// Lists ----------------------------------------------------------------------------------------------
type Row = readonly string[]
const code = (text: string): string => `\`${text}\``

const holds = (page: string, name: string, text: string): void =>
  expect(updateGeneratedList(page, name, text)).toBe(text)

test.each(fieldTables())('the fields of a %s', (name, table) =>
  holds('docs/scenario-format.md', name, table),
)

test('the operations of a script', () => holds('docs/script.md', 'operations', operationTable()))

test('the operations of every lesson', () => {
  const argument = ({ name, choices, range, isOptional }): string => {
    const values = range ? `${range[0]} to ${range[1]}` : either(choices ?? [])
    const text = values ? `${name}: ${values}` : name
    return isOptional ? `[${text}]` : text
  }
  const lessons = library.filter(({ switches }) => switches.some(({ key }) => key === 'byHand'))
  const rows = lessons.flatMap((lesson) => {
    const { offers, until } = trial(lesson, { parameters: { byHand: 'on' } }, 'nothing').setup
    // A protocol's run grows with its calls, and so does one with `settleMs`.
    const endMs =
      lesson.protocol || lesson.byHand?.settleMs ? 0 : (lesson.until.atMostMs ?? until / 1e6)
    const end = endMs ? ` (ends by ${endMs / 1000} s)` : ''
    const all = Object.entries(offers).flatMap(([machine, own]) =>
      own.map((offer) => ({ machine, offer })),
    )
    const otherThanMachines = (choices = []) => choices.filter((each) => !(each in offers))
    const kinds = groupBy(all, ({ offer }) =>
      [
        offer.name,
        offer.label,
        ...offer.args.map(({ name, choices }) => [name, otherThanMachines(choices)]),
      ].join(),
    )
    return [...kinds.values()].map((alike, i) => {
      const [{ machine, offer }] = alike
      const others = alike.slice(1).map((each) => each.machine)
      return [
        i === 0 ? `${lesson.title}, ${code(lesson.id)}${end}` : '',
        offer.label,
        code(`${machine}:${usualCall(offer)}`),
        offer.args.map(argument).join('; '),
        others.length > 5 ? `${others.length} others` : others.join(', '),
      ].map(cell)
    })
  })
  const head = ['Lesson', 'Operation', 'Example', 'Arguments', 'Also on']
  holds('docs/operations.md', 'operations of lessons', tableOf(head, rows))
})

test('the faults', () => holds('docs/scenario-format.md', 'actions', actionTable()))

test('the tags of reference values', () => holds('docs/scenario-format.md', 'tags', tagTable()))

test('the JSON Schema is current', () => {
  const schema = scenarioJsonSchema()
  const file = new URL('public/scenario.schema.json', root)
  if (process.env.UPDATE_GOLDEN === '1') writeFileSync(file, `${JSON.stringify(schema, null, 1)}\n`)
  expect(JSON.parse(readFileSync(file, 'utf8')), 'run npm run docs').toEqual(schema)
})

test('the hardware by name', () => {
  const page = 'docs/scenario-format.md'
  const rows = (presets: object): readonly Row[] =>
    Object.entries(presets).map(([name, { label }]) => [code(name), cell(label)])
  const head = ['Name', 'What it is']
  holds(page, 'networks', tableOf(head, rows({ ...NETWORK_PRESETS, ...LINK_PRESETS })))
  holds(page, 'interfaces', tableOf(head, rows(INTERFACE_PROFILES)))
  holds(page, 'disks', tableOf(head, rows(DISK_PRESETS)))
  const processors = { ...SUN_PRESETS, [AMOEBA.name]: AMOEBA, [CAMELOT.name]: CAMELOT }
  holds(page, 'processors', tableOf(head, rows(processors)))
})

test('the keys', () => {
  const rows = KEYS.map(({ shown, does }) => [shown.map(code).join(' '), cell(does)])
  holds('docs/students.md', 'keys', tableOf(['Key', 'What it does'], rows))
})

// Examples -------------------------------------------------------------------------------------------
const fences = (page: string, language: string): readonly string[] =>
  [...read(page).matchAll(/```(\w+)\n([\s\S]*?)```/g)].flatMap(([, its, text]) =>
    its === language ? [text as string] : [],
  )

test('each example of a scenario loads, and runs to its end without a violation', () => {
  const examples = fences('docs/writing-a-scenario.md', 'json')
  expect(examples.length).toBeGreaterThan(0)
  for (const text of examples) {
    const load = loadDocument(text, { hosts: HOST_LIMITS.link }, knownNames())
    if (!load.ok) throw new Error(`${load.place}: ${load.sentence}`)
    const { summary } = trial(load.document)
    expect(summary).toMatchObject({ violations: [], didNotApply: [], endReason: 'quiescent' })
  }
})

test('the options of the kernel', () => {
  const document = v.parse(documentSchema, {
    hosts: [{ name: 'A' }],
    processes: [],
    kernel: { options: { none: 1 } },
  })
  let said = ''
  try {
    trial(document)
  } catch (error) {
    said = (error as Error).message
  }
  expect(said).toContain('The kernel has no option “none”')
  const names = said.replace(/^.*: |\.$/g, '').split(', ')
  const page = read('docs/scenario-format.md')
  expect(names.filter((name) => !page.includes(`| ${code(name)} |`))).toEqual([])
})

test('each example of operations is a script', () => {
  const examples = fences('docs/script.md', 'json')
  expect(examples.length).toBeGreaterThan(0)
  for (const text of examples)
    expect(v.safeParse(scriptSchema, JSON.parse(text))).toMatchObject({ success: true })
})

const shellWords = (line: string): string[] =>
  [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word)

test('each documented command is accepted', async () => {
  const typed = pages
    .flatMap((page) => fences(page, 'sh'))
    .map((text) => text.replaceAll('\\\n', ''))
    .flatMap((text) => [...text.matchAll(/^npm run --silent sim -- ((?:run|list)[^"<#\n]*)$/gm)])
    .filter(([, words]) => !words?.includes('--file'))
  expect(typed.length).toBeGreaterThan(0)
  // Some of them write files.
  const [root, folder] = [process.cwd(), mkdtempSync(join(tmpdir(), 'one-machine-'))]
  const { write } = process.stdout
  process.chdir(folder)
  onTestFinished(() => {
    process.stdout.write = write
    process.chdir(root)
    rmSync(folder, { recursive: true })
  })
  // A mock would isolate this file, which would then compile and load the whole library again.
  process.stdout.write = () => true
  for (const [, words = ''] of typed)
    expect([words, await main(shellWords(words))]).not.toEqual([words, 2])
})
