@import io.kubepods.report.ContainerOrder
@param java.util.List<io.kubepods.report.ContainerReport> rows
@param NodeQuery query
<%-- The query is null on a pod's page, whose table has no links. --%>
<table>
  <thead><tr>
    @template.Column("Container", ContainerOrder.NAME, query)
    @template.Column("Trouble", ContainerOrder.TROUBLE, query)
    @template.Column("Throttled, last min", ContainerOrder.THROTTLED, query)
    @template.Column("Worst second", ContainerOrder.WORST, query)
    <th scope="col">Last 10 min</th>
    @template.Column("CPU", ContainerOrder.CPU, query)
    @template.Column("Memory", ContainerOrder.MEMORY, query)
    @template.Column("OOMs", ContainerOrder.OOMS, query)
    @template.Column("OOM kill order", ContainerOrder.OOM_RANK, query)
    @template.Column("Eviction order", ContainerOrder.EVICTION, query)
  </tr></thead>
  <tbody>
    @for(var row : rows)
      @template.Row(row = row, showsPod = query != null)
    @endfor
  </tbody>
</table>
<p class="legend">
  Memory: <i class="a"></i> anonymous, <i class="s"></i> shared, <i class="k"></i> kernel, <i class="c"></i> page cache.
  OOM kill order: the kernel kills 1 first if the node runs out of memory.
  Eviction order: the kubelet evicts 1 first when memory becomes short.
</p>
