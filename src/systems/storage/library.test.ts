// @slow
import { testSystem } from '../../testing/library/suites.ts'

testSystem('storage')
