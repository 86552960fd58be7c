/** What the page needs from a system to open a dropped folder. Loaded on demand. */
export { packMakefile } from '../../systems/make/intake/pack.ts'
export { folderOf } from '../../systems/make/makefile/folder.ts'
