import { part } from '../loading/part.tsx'

export const Inspector = part(() => import('./inspector.tsx').then((module) => module.Inspector))
