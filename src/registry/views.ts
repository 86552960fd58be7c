/** The systems' panels and dialogs. Their components load on demand. */

import type { Panel } from '../ui/inspector/panel.ts'
import { lessonPanels, panels } from './generated/panels.ts'

/** A later system builds on the earlier ones, so its panels come first. */
export const PANELS: readonly Panel[] = Object.values(panels).reverse().flat()

/** Interactive panels that the Lesson view shows under the story. */
export const LESSON_PANELS: readonly Omit<Panel, 'place'>[] = Object.values(lessonPanels).flat()

export const loadMakefile = (): Promise<
  typeof import('../systems/make/view/makefile-dialog.tsx')
> => import('../systems/make/view/makefile-dialog.tsx')
