/** Builds what the “What if?” map's worker adds to a lesson's simulator: the code that explains runs, and their descriptions. */
import { rolldown } from 'rolldown'
import { normalizePath } from 'vite'
import { root } from '../lib/project.mjs'
import { descriptionTriggers } from '../lib/registry.mjs'
import { closure, definition, generateChunks, startCall } from './joined-chunks.ts'

const ENTRY = 'what-if'

type Chunk = Parameters<typeof definition>[0]

/**
 * The texts of each list of chunks. Chunks that are in the same lists share a text, so that the site has each chunk once, and a
 * map loads none that it does not need. The text with the entry starts the worker, and therefore comes last.
 */
function sharedTexts(lists: readonly (readonly Chunk[])[], entry: string): string[][] {
  const groups = new Map<string, Chunk[]>()
  for (const chunk of new Set(lists.flat())) {
    const users = lists.map((list) => list.includes(chunk)).join()
    groups.set(users, [...(groups.get(users) ?? []), chunk])
  }
  const starts = (group: Chunk[]): boolean => group.some(({ fileName }) => fileName === entry)
  const texts = [...groups.values()]
    .sort((one, other) => Number(starts(one)) - Number(starts(other)))
    .map((group) => ({
      group,
      text: group.map(definition).join('') + (starts(group) ? startCall(entry) : ''),
    }))
  return lists.map((list) =>
    texts.filter(({ group }) => group.some((each) => list.includes(each))).map(({ text }) => text),
  )
}

/**
 * Returns a function from the simulators' code to the texts that follow each. The map takes only `runScenario` from the
 * simulator's entry, so that a link loads nothing for it. `allCode` is that of all systems.
 */
export async function mapTexts(
  simulatorEntry: string,
  target: string | string[],
): Promise<(codes: readonly string[], allCode: string) => string[][]> {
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
  const triggers = descriptionTriggers()
  function chunksFor(code: string, allCode: string): Chunk[] {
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
    return closure(chunks, [ENTRY, ...descriptions])
  }
  return (codes, allCode) =>
    sharedTexts(
      codes.map((code) => chunksFor(code, allCode)),
      ENTRY,
    )
}
