@param Chart chart
<figure>
  <figcaption>
    <i class="a"></i> ${chart.title()}
    @if(!chart.throttled().isEmpty())
      <i class="throttled"></i> throttled periods, full height is 100 %
    @endif
  </figcaption>
  <svg viewBox="0 0 540 170" role="img" aria-label="${chart.title()} over time">
    @for(var amount : chart.amounts())
      <path class="grid" d="M${Chart.LEFT} ${amount.position()}H${Chart.RIGHT}"/>
      <text x="${Chart.LEFT - 6}" y="${amount.position() + 4}" text-anchor="end">${amount.text()}</text>
    @endfor
    @for(var time : chart.times())
      <text x="${time.position()}" y="${Chart.BOTTOM + 16}" text-anchor="middle">${time.text()}</text>
    @endfor
    @if(chart.throttled().isEmpty())
      <path class="area" d="${chart.area()}"/>
    @else
      <path class="throttled" d="${chart.throttled()}"/>
    @endif
    @for(var level : chart.levels())
      <path class="level" d="M${Chart.LEFT} ${level.position()}H${Chart.RIGHT}"/>
    @endfor
    <path class="line" d="${chart.line()}"/>
    @for(var mark : chart.marks())
      <path class="mark" d="M${mark.position()} ${mark.text().isEmpty() ? Chart.TOP : 2}V${Chart.BOTTOM}"/>
      <text class="end" x="${mark.position() - 4}" y="12" text-anchor="end">${mark.text()}</text>
    @endfor
    @for(var level : chart.levels())
      <text x="${Chart.LEFT + 4 + chart.indent(level)}"
          y="${level.position() + (level.position() < 2 * Chart.TOP ? 14 : -5)}">${level.text()}</text>
    @endfor
  </svg>
</figure>
