/** Builds what the “What if?” map's worker adds to a lesson's simulator: the code that explains runs, and their descriptions. */
import { rolldown } from 'rolldown'
import { normalizePath } from 'vite'
import { root } from '../lib/project.mjs'
import { descriptionTriggers } from '../lib/registry.mjs'
import { closure, definition, generateChunks, startCall } from './joined-chunks.ts'

const ENTRY = 'what-if'

/**
 * Returns a function from a simulator's code to the texts that follow it. The map takes only `runScenario` from the
 * simulator's entry, so that a link loads nothing for it. `allCode` is that of all simulators.
 */
export async function mapTexts(
  simulatorEntry: string,
  target: string | string[],
): Promise<(code: string, allCode: string) => string[]> {
  const build = await rolldown({
    cwd: root,
    input: { [ENTRY]: 'src/worker/what-if.worker.ts' },
    platform: 'browser',
    preserveEntrySignatures: 'allow-extension',
    transform: { target },
    plugins: [
      {
        name: 'lesson-simulator',
        resolveId: {
          filter: { id: /\/runner\/run\.ts$/ },
          handler: () => ({ id: simulatorEntry, external: true }),
        },
      },
    ],
  })
  const chunks = await generateChunks(build, { groups: [{ name: 'map', tags: ['$initial'] }] })
  const common = closure(chunks, [ENTRY])
  const commonText = common.map(definition).join('')
  const triggers = descriptionTriggers()
  return (code, allCode) => {
    // A program cannot run in a simulator that lacks its name, unless that name is computed.
    const mayRun = (program: string): boolean =>
      code.includes(program) || !allCode.includes(program)
    const files = triggers
      .filter(({ records, programs }) => records || programs?.some(mayRun))
      .map(({ file }) => file)
    const descriptions = chunks
      .filter(({ moduleIds }) =>
        moduleIds.some((id) => files.some((file) => normalizePath(id).endsWith(file))),
      )
      .map(({ fileName }) => fileName)
    const own = closure(chunks, descriptions).filter((chunk) => !common.includes(chunk))
    return [commonText, [...own.map(definition), startCall(ENTRY)].join('')]
  }
}
