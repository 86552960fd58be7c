/** The components that load straight after a lesson's first picture. The menu and the definition bring Floating UI. */
import { createElement } from 'react'
import { part } from './part.tsx'

export const OpenMenu = part(() =>
  import('../../experimenting/act/open-menu.tsx').then((its) => its.OpenMenu),
)
export const Definition = part(() =>
  import('../../lesson/glossary/definition.tsx').then((its) => its.Definition),
)
export const ActionPanel = part(
  () => import('../../lesson/story/action-panel.tsx').then((its) => its.ActionPanel),
  createElement('p', { className: 'told quiet' }, 'Loading the text…'),
)
