/** One panel's words as plain text, without its heading. */
import type { Sketch } from '../../ui/picture/sketch.ts'
import { plainWords } from '../../ui/picture/words/words.ts'

export const wordsOfSketch = (sketch: Sketch): string => plainWords([{ name: '', sketch }])
