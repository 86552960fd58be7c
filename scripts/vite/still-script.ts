/** Makes the script with which index.html shows a still that draw-stills.ts has drawn. */
import { rolldown } from 'rolldown'
import type { Rolldown } from 'vite'
import { keyOfFile, type StillIndex } from '../../src/ui/site/still/still-file.ts'
import { root } from '../lib/project.mjs'
import { withAllowedScript } from './content-policy.ts'

const SCREEN = '/src/ui/screens/lesson.tsx'

/** The live screen needs these too, so the still adds no style sheet to what a link loads. Imported ones come first. */
function styleSheetsOfScreen(bundle: Rolldown.OutputBundle): string[] {
  const unseen = new Map(Object.entries(bundle))
  const sheetsOf = (name: string): string[] => {
    const chunk = unseen.get(name)
    unseen.delete(name)
    if (chunk?.type !== 'chunk') return []
    return [...chunk.imports.flatMap(sheetsOf), ...(chunk.viteMetadata?.importedCss ?? [])]
  }
  const screen = Object.values(bundle).find(
    (file) => file.type === 'chunk' && file.moduleIds.some((id) => id.endsWith(SCREEN)),
  )
  if (!screen) throw new Error(`No chunk holds ${SCREEN}.`)
  return sheetsOf(screen.fileName)
}

export async function withStillScript(
  html: string,
  files: readonly string[],
  bundle: Rolldown.OutputBundle,
): Promise<string> {
  const build = await rolldown({
    cwd: root,
    input: 'src/ui/site/still/show-still.ts',
    treeshake: { moduleSideEffects: false },
    transform: { target: 'es2022' },
  })
  const { output } = await build.generate({ format: 'iife', name: 'stills', minify: true })
  const index: StillIndex = {
    keys: files.map(keyOfFile).join(''),
    styles: styleSheetsOfScreen(bundle),
  }
  const script = `(()=>{${output[0].code};stills.showStill(${JSON.stringify(index)})})()`
  return withAllowedScript(html, script)
}
