/** The release's simulator and the working tree's, loaded into one process so that they can take turns. */
import { hash } from 'node:crypto'
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { builtByRelease } from './released-site.ts'
import type * as Parts from './simulator-parts.ts'
import { median } from './statistics.ts'

export type Simulator = typeof Parts

const PARTS = 'bench/simulator-parts.ts'
const BUNDLING = `'${PARTS}', ['src'], [], { hasSourceMap: false }`

/** Folders move between releases, so each file is found by its name and by the first name that it exports. */
function writeParts(cwd: string): void {
  const lines = readFileSync(PARTS, 'utf8').matchAll(/^export (\{ (\w+).*\}) from '(.*)'$/gm)
  const moved = [...lines].map(([, names, first, path]) => {
    const declaration = new RegExp(`^export [\\w ]+ ${first}\\b`, 'm')
    const file = globSync(`src/**/${basename(path)}`, { cwd }).find((each) =>
      declaration.test(readFileSync(join(cwd, each), 'utf8')),
    )
    if (!file) throw new Error(`The release has no ${first} in any ${basename(path)}.`)
    return `export ${names} from ${JSON.stringify(join('..', file))}\n`
  })
  writeFileSync(join(cwd, PARTS), moved.join(''))
}

export async function simulators(): Promise<{ released: Simulator; today: Simulator }> {
  const build = `import('./scripts/lib/project.mjs').then((m) => m.bundle(${BUNDLING})).then((path) => fs.cpSync(path, 'simulator/parts.mjs'))`
  const name = `simulator-${hash('sha256', readFileSync(PARTS)).slice(0, 8)}`
  const folder = builtByRelease(name, 'simulator', ['-e', build], writeParts)
  const { bundle } = await import(pathToFileURL(resolve('scripts/lib/project.mjs')).href)
  const own = await bundle(PARTS, ['src'], [], { hasSourceMap: false })
  return {
    released: await import(pathToFileURL(join(folder, 'parts.mjs')).href),
    today: await import(pathToFileURL(own).href),
  }
}

/** The medians of the costs and of their ratios. The second of a pair collects some of the first one's garbage, so the order alternates. */
export async function inTurns(
  rounds: { readonly warmUp: number; readonly counted: number },
  costs: {
    readonly released: () => number | Promise<number>
    readonly today: () => number | Promise<number>
  },
): Promise<{ released: number; today: number; ratio: number }> {
  const [released, today]: number[][] = [[], []]
  for (let round = 0; round < rounds.warmUp + rounds.counted; round++) {
    if (round % 2 === 0) released.push(await costs.released())
    today.push(await costs.today())
    if (round % 2 === 1) released.push(await costs.released())
  }
  const counted = (values: number[]): number => median(values.slice(rounds.warmUp))
  const ratio = counted(today.map((cost, round) => cost / released[round]))
  return { released: counted(released), today: counted(today), ratio }
}
