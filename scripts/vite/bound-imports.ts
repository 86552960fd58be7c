import type { Plugin } from 'vite'

const NAMED_IMPORT = /^import \{([^}]*)\} from ("\.[^"]*");/gm

/**
 * Vitest calls a getter for every use of an imported name, which slows a simulation by up to a third. Reading each name once
 * is equivalent here, because no module reassigns an export and there are no import cycles.
 */
export const boundImports: Plugin = {
  name: 'one-machine:bound-imports',
  enforce: 'post',
  transform(source, id) {
    if (!/\/src\/.*(?<!\.test)\.ts$/.test(id)) return undefined
    const code = source.replace(
      NAMED_IMPORT,
      (_, names: string, from: string, at: number) =>
        `import * as $${at} from ${from}; const {${names.replaceAll(' as ', ': ')}} = $${at};`,
    )
    // Lines stay where they were.
    return { code, map: null }
  },
}
