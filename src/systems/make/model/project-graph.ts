/** The makefile reader, for a makefile that is itself a file inside the simulation. */
export { Build, type RecipeCommand } from '../makefile/build.ts'
export { Files } from '../makefile/folder.ts'
export { MakefileError } from '../makefile/makefile-error.ts'
