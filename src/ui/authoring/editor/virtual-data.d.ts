/** Written by scripts/vite/editor-data.ts. */
declare module 'virtual:known' {
  const known: import('../../../scenario/document/validate/validate.ts').Known
  export default known
}
declare module 'virtual:completion' {
  export const schema: import('./schema-walk.ts').JsonSchema
  export const vocabulary: import('../../../scenario/runner/vocabulary.ts').Vocabulary
}
