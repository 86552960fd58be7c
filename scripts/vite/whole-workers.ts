/** Builds the whole simulator, and for each other worker a file with only what that adds to it. src/worker/start.ts joins the two. */
import { rolldown } from 'rolldown'
import type { Plugin } from 'vite'
import { root } from '../lib/project.mjs'
import { WORKER_IMPORT, WORKERS } from './bundled-worker.ts'
import { closure, definition, generateChunks, LOADER, startCall } from './joined-chunks.ts'

async function workerTexts(target: string | string[]): Promise<Record<string, string>> {
  const build = await rolldown({
    cwd: root,
    input: Object.fromEntries(WORKERS.map((name) => [name, `src/worker/${name}.worker.ts`])),
    platform: 'browser',
    preserveEntrySignatures: 'allow-extension',
    transform: { target },
  })
  const chunks = await generateChunks(build, {
    groups: [{ name: 'simulator', test: /simulation\.worker\.ts$/ }],
  })
  const simulator = closure(chunks, ['simulation'])
  // The systems' descriptions are imported on demand, and both further workers need them.
  const onDemand = chunks.filter((each) => each.isDynamicEntry).map(({ fileName }) => fileName)
  const textOf = (name: string): string => {
    const own =
      name === 'simulation'
        ? [LOADER, ...simulator.map(definition)]
        : closure(chunks, [name, ...onDemand])
            .filter((chunk) => !simulator.includes(chunk))
            .map(definition)
    return [...own, startCall(name)].join('')
  }
  return Object.fromEntries(WORKERS.map((name) => [name, textOf(name)]))
}

export function wholeWorkers(): Plugin {
  let texts: Promise<Record<string, string>> | undefined
  return {
    name: 'one-machine:whole-workers',
    apply: 'build',
    enforce: 'pre',
    load: {
      filter: { id: WORKER_IMPORT },
      async handler(id) {
        const [, name = ''] = WORKER_IMPORT.exec(id) ?? []
        texts ??= workerTexts(this.environment.config.build.target || 'esnext')
        const source = (await texts)[name] as string
        const file = this.emitFile({ type: 'asset', name: `${name}.worker.js`, source })
        return `export default import.meta.ROLLUP_FILE_URL_${file}`
      },
    },
  }
}
