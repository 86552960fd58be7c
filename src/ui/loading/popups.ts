/** What opens beside something else. It brings Floating UI, and loads straight after a lesson's first picture. */
import { part } from './part.tsx'

export const OpenMenu = part(() => import('../act/open-menu.tsx').then((its) => its.OpenMenu))
export const Definition = part(() =>
  import('../glossary/definition.tsx').then((its) => its.Definition),
)
