/** The header's menu of everything that a lesson needs only now and then. */
import type { ReactElement } from 'react'
import { part } from '../loading/part.tsx'
import { Menu } from './menu.tsx'

const Items = part(() => import('./items.tsx').then((module) => module.Items))

export function More(): ReactElement {
  return <Menu label="More">{(close) => <Items onChoose={close} />}</Menu>
}
