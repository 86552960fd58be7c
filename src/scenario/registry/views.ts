/** The systems' own components, which load on demand. */

export const loadTerminal = (): Promise<typeof import('../../systems/shell/view/terminal.tsx')> =>
  import('../../systems/shell/view/terminal.tsx')

export const loadMakefile = (): Promise<
  typeof import('../../systems/make/view/makefile-dialog.tsx')
> => import('../../systems/make/view/makefile-dialog.tsx')
