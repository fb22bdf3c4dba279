@import io.kubepods.diagnosis.report.ContainerOrder
@param ContainerTable table
!{var query = table.query();}
<div class="wide"><table>
  <thead><tr>
    @template.Column("Container", ContainerOrder.NAME, query)
    @if(table.isOfNode())
      @template.Column("Problems", ContainerOrder.TROUBLE, query)
    @endif
    @template.Column("Delay, last min", ContainerOrder.DELAY, query)
    @template.Column("Throttle ratio, last min", ContainerOrder.THROTTLED, query)
    @template.Column("Worst second", ContainerOrder.WORST, query)
    <th scope="col" class="history">Last 10 min</th>
    @template.Column("CPU", ContainerOrder.CPU, query)
    @template.Column("Working set", ContainerOrder.USAGE, query)
    @template.Column("Of its limit", ContainerOrder.MEMORY, query)
    @template.Column("OOMs", ContainerOrder.OOMS, query)
    @if(table.hasRanks())
      @template.Column("OOM kill order", ContainerOrder.OOM_RANK, query)
      @template.Column("Eviction order", ContainerOrder.EVICTION, query)
    @endif
  </tr></thead>
  <tbody>
    @for(var row : table.rows())
      @template.Row(row, table)
    @endfor
  </tbody>
</table></div>
<p class="legend">
  Memory: <i class="a"></i> anonymous, <i class="s"></i> shared, <i class="k"></i> kernel, <i class="c"></i> page cache. The highest values are those of the last ten minutes, with short spikes. The highest share leaves out page cache.
  The share of the pod's limit appears if the container would reach that limit first.
  OOMs: how often it ran out of memory, as in <code>kubepods_ooms_total</code>. One OOM can cause several OOM kills, which <code>kubepods_container_oom_kills_total</code> counts.
  An empty cell means no delay, no OOM, no such limit, or no measurement.
  @if(table.hasRanks())
    OOM kill order: the kernel kills 1 first if the node runs out of memory.
    Eviction order: the kubelet evicts 1 first when memory becomes short.
  @endif
</p>
