/** One panel's words as plain text, without its heading. */
import type { Sketch } from '../../ui/drawing/picture/sketch.ts'
import { plainWords } from '../../ui/drawing/picture/words/words.ts'

export const wordsOfSketch = (sketch: Sketch): string => plainWords([{ name: '', sketch }])
