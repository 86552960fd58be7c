/** Modules that load on demand. */
export const loadRuntime = (): Promise<typeof import('./runtime.ts')> => import('./runtime.ts')
export const loadScenario = (): Promise<typeof import('../screens/scenario.tsx')> =>
  import('../screens/scenario.tsx')
export const loadLab = (): Promise<typeof import('../lab/lab.tsx')> => import('../lab/lab.tsx')
export const loadPlot = (): Promise<typeof import('../lab/plot-dialog.tsx')> =>
  import('../lab/plot-dialog.tsx')
export const loadTimeline = (): Promise<typeof import('../timeline/timeline.tsx')> =>
  import('../timeline/timeline.tsx')
export const loadDisks = (): Promise<typeof import('../disks/disks.tsx')> =>
  import('../disks/disks.tsx')
export const loadWhatIf = (): Promise<typeof import('../what-if/parts.ts')> =>
  import('../what-if/parts.ts')
export const loadDialogs = (): Promise<typeof import('../dialogs/dialogs.tsx')> =>
  import('../dialogs/dialogs.tsx')

export const loadOwnDocument = (): Promise<typeof import('../store/links/own-document.ts')> =>
  import('../store/links/own-document.ts')
