@import io.kubepods.diagnosis.HumanUnits
@import java.util.Objects
@param io.kubepods.report.ContainerReport row
@param boolean showsPod
!{var spark = Sparkline.of(row.cpu().throttledSpans());}
!{var bar = MemoryBar.of(row.memory());}
!{var cpuLimit = row.cpu().limitCores() == null ? "" : " / " + HumanUnits.cores(row.cpu().limitCores());}
!{var memoryLimit = row.memory().limitBytes() == null ? "" : " / " + HumanUnits.bytes(row.memory().limitBytes());}
<tr>
  @if(showsPod)
    <th scope="row"><a href="${Html.link(row)}">${row.podPath()}</a> <b>${row.container()}</b></th>
  @else
    <th scope="row"><b>${row.container()}</b></th>
  @endif
  <td>@for(var reason : row.reasons())<span>${reason}</span>@endfor</td>
  @template.Cell("Throttled, last min", HumanUnits.percent(row.throttled()))
  @template.Cell("Worst second", HumanUnits.percent(row.throttledWorst()))
  <td>
    @if(spark.highest() > 0)
      <svg class="spark" viewBox="0 0 ${spark.width()} 20" preserveAspectRatio="none" role="img"
          aria-label="throttled in at most ${HumanUnits.percent(spark.highest())} of periods in any ten seconds">
        <path d="${spark.path()}"/>
      </svg>
    @endif
  </td>
  @template.Cell("CPU", HumanUnits.cores(row.cpu().cores()) + cpuLimit)
  <td data-is="Memory">${HumanUnits.bytes(row.memory().workingSetBytes()) + memoryLimit}
    @if(bar != null)
      <svg class="bar" viewBox="0 0 100 6" preserveAspectRatio="none" role="img" aria-label="${bar.label()}">
        <title>${bar.label()}</title>
        @for(var segment : bar.segments())
          <rect class="${segment.cssClass()}" x="${segment.x()}" width="${segment.width()}" height="6"/>
        @endfor
      </svg>
    @endif
  </td>
  @template.Cell(title = "OOMs", value = row.ooms() == null || row.ooms() == 0 ? "" : row.ooms().toString())
  @template.Cell("OOM kill order", Objects.toString(row.oomRank(), ""))
  @template.Cell("Eviction order", Objects.toString(row.evictionRank(), ""))
</tr>
