import { part } from '../../site/loading/part.tsx'

export const Inspector = part(() => import('./inspector.tsx').then((module) => module.Inspector))
