import { SHELL_PROGRAM } from '../../../trace/terminal.ts'
import type { Panel } from '../../../ui/inspector/panel.ts'

const terminal: Omit<Panel, 'place'> = {
  id: 'terminal',
  applies: (_, { processes }) => processes.some(({ program }) => program === SHELL_PROGRAM),
  load: async () => (await import('./terminal.tsx')).Terminal,
}

export const panels: readonly Panel[] = [{ ...terminal, place: 'before' }]
export const lessonPanels: readonly Omit<Panel, 'place'>[] = [terminal]
