/** Charts as SVG files, drawn by Apache ECharts without a browser. */
import type { EChartsOption } from 'echarts'

/** They can be told apart with each kind of colour blindness (Okabe and Ito). */
export const colours = ['#0072b2', '#009e73', '#e69f00', '#d55e00', '#cc79a7', '#56b4e9'] as const

/** `title` is for those who cannot see it. */
export async function drawChart(
  title: string,
  chart: EChartsOption,
  size: { readonly width: number; readonly height: number },
): Promise<string> {
  // It is large, and most commands draw nothing.
  const { init } = await import('echarts')
  const drawing = init(null, null, { renderer: 'svg', ssr: true, ...size })
  try {
    drawing.setOption({ animation: false, backgroundColor: '#fff', color: [...colours], ...chart })
    // Its only styles are for a mouse that points at something.
    const svg = drawing.renderToSVGString().replace(/<style[\s\S]*<\/style>/, '')
    return svg.replace('>', `><title>${title}</title>`)
  } finally {
    drawing.dispose()
  }
}
