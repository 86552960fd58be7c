export { extension } from './system-calls.ts'
