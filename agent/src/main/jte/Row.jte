@import io.kubepods.diagnosis.problems.HumanUnits
@import io.kubepods.diagnosis.problems.ProblemLine
@import java.util.Objects
@param io.kubepods.diagnosis.report.ContainerReport row
@param ContainerTable table
!{var spark = Sparkline.of(row.cpu().throttledSpans());}
!{var bar = MemoryBar.of(row.memory());}
!{var memory = ContainerTable.useAndLimit(HumanUnits.bytes(row.memory().workingSetBytes()), HumanUnits.limit(row.memory().limitBytes()));}
<tr class="${Html.delayClass(row.problems())}">
  @if(table.isOfNode())
    <th scope="row"><a href="${Html.link(row)}">${row.podPath()}</a> <b>${row.container()}</b></th>
    <td class="problems">
      @if(!table.caption(row).isEmpty())
        <strong>${table.caption(row)}</strong>
      @endif
      @if(!row.running())
        <div class="note">not running</div>
      @endif
      @for(var problem : row.problems())
        <div class="${Html.level(problem)}"><small>${Html.level(problem)}</small> ${ProblemLine.title(problem, table.now())}</div>
      @endfor
    </td>
  @else
    <th scope="row"><b>${row.container()}</b>${row.running() ? "" : " (not running)"}</th>
  @endif
  @template.Cell("Delay", ContainerTable.delay(row.cpu()))
  @template.Cell("Throttle ratio", HumanUnits.percent(row.throttled()))
  @template.Cell("Worst second", HumanUnits.percent(row.throttledWorst()))
  <td class="history">
    @if(spark.highest() > 0)
      <svg class="spark" viewBox="0 0 ${spark.width()} 20" preserveAspectRatio="none" role="img"
          aria-label="throttled in at most ${HumanUnits.percent(spark.highest())} of periods in any ten seconds">
        <path class="known" d="${spark.known()}"/>
        <path d="${spark.path()}"/>
      </svg>
    @endif
  </td>
  @template.Cell("CPU", ContainerTable.useAndLimit(HumanUnits.cores(row.cpu().cores()), HumanUnits.cores(row.cpu().limitCores())))
  <td data-is="${memory.isEmpty() ? null : "Working set"}">${memory}
    @if(ContainerTable.hadSpike(row.memory()))
      <div>highest ${HumanUnits.bytes(row.memory().workingSetMaxBytes())}</div>
    @endif
  </td>
  <td data-is="${row.memoryRatio() == null ? null : "Of its limit"}">${HumanUnits.percent(row.memory().ratio())}
    @if(bar != null)
      <svg class="bar" viewBox="0 0 100 6" preserveAspectRatio="none" role="img" aria-label="${bar.label()}">
        <title>${bar.label()}</title>
        @for(var segment : bar.segments())
          <rect class="${segment.cssClass()}" x="${segment.x()}" width="${segment.width()}" height="6"/>
        @endfor
      </svg>
    @endif
    @if(!ContainerTable.podsShare(row).isEmpty())
      <div>${ContainerTable.podsShare(row)}</div>
    @endif
    @if(!ContainerTable.highestShare(row).isEmpty())
      <div>highest ${ContainerTable.highestShare(row)}</div>
    @endif
  </td>
  @template.Cell(title = "OOMs", value = row.ooms() == null || row.ooms() == 0 ? "" : row.ooms().toString())
  @if(table.hasRanks())
    @template.Cell("OOM kill order", Objects.toString(row.oomRank(), ""))
    @template.Cell("Eviction order", Objects.toString(row.evictionRank(), ""))
  @endif
</tr>
