/** Only a run with several networks needs dagre, so `loadLessonModel` loads it for those. */
type Dagre = typeof import('@dagrejs/dagre')

let dagre: Dagre | undefined

export async function loadGraphLayout(): Promise<void> {
  dagre = await import('@dagrejs/dagre')
}

export function graphLayout(): Dagre {
  if (!dagre) throw new Error('Several networks cannot be drawn before loadGraphLayout has ended.')
  return dagre
}
