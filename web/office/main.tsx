/** The office, the site for operators. */
import { startSite } from '../kit/frame.tsx'

startSite({ name: 'Office', pages: [] })
