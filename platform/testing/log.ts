/** The logger for tests that do not look at the log. */
import { createLogger, type Logger } from '../observability/log.ts'

export const silent: Logger = createLogger({ name: 'test', level: 'silent' })
