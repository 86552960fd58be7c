/** Modules that load on demand. */
export const loadRuntime = (): Promise<typeof import('./runtime.ts')> => import('./runtime.ts')
export const loadScenario = (): Promise<typeof import('../../screens/scenario.tsx')> =>
  import('../../screens/scenario.tsx')
export const loadLab = (): Promise<typeof import('../../experimenting/lab/lab.tsx')> =>
  import('../../experimenting/lab/lab.tsx')
export const loadPlot = (): Promise<typeof import('../../experimenting/lab/plot-dialog.tsx')> =>
  import('../../experimenting/lab/plot-dialog.tsx')
export const loadTimeline = (): Promise<typeof import('../../views/timeline/timeline.tsx')> =>
  import('../../views/timeline/timeline.tsx')
export const loadDisks = (): Promise<typeof import('../../views/disks/disks.tsx')> =>
  import('../../views/disks/disks.tsx')
export const loadWhatIf = (): Promise<typeof import('../../experimenting/what-if/parts.ts')> =>
  import('../../experimenting/what-if/parts.ts')
export const loadDialogs = (): Promise<typeof import('../dialogs/dialogs.tsx')> =>
  import('../dialogs/dialogs.tsx')

export const loadOwnDocument = (): Promise<typeof import('../../store/links/own-document.ts')> =>
  import('../../store/links/own-document.ts')
