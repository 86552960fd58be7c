/** Prints the editor's vocabulary as JSON. */
import { vocabulary } from '../../src/scenario/runner/vocabulary.ts'

process.stdout.write(JSON.stringify(vocabulary()))
