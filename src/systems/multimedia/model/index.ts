import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { mediaCamera } from './camera.ts'
import { filmServer } from './film-server.ts'
import { filmViewer } from './film-viewer.ts'
import { batchLoad, mediaPlayer } from './player.ts'

export const programs: readonly ProgramDefinition[] = [
  mediaCamera,
  mediaPlayer,
  batchLoad,
  filmServer,
  filmViewer,
]
