@import io.kubepods.report.ContainerOrder
@param NodePage page
!{var query = page.query();}
!{var selected = query.select(page.node().containers());}
!{var table = page.table(selected);}
@template.Layout(subject = page.nodeName(), body = @`
  <header>
    <h1>${page.nodeName().isEmpty() ? "kubepods-exporter" : page.nodeName()}</h1>
    <p>
      <span class="versions">kubepods-exporter ${page.version()} · Linux ${page.node().kernel()} ·</span>
      <a href="${page.metricsPath()}">metrics</a> · <a href="/api/v1/node">JSON</a> ·
      <a href="/?view=advice">recommended resources</a>
    </p>
  </header>
  <form role="search">
    <label>Namespace <select name="namespace">
      <option value="">all</option>
      @for(String name : page.namespaces())
        <option selected="${name.equals(query.namespace())}">${name}</option>
      @endfor
    </select></label>
    <label>Name <input name="find" type="search" value="${query.find()}"></label>
    <input type="hidden" name="sort" value="${NodeQuery.label(query.order())}">
    <button>Filter</button> <span id="state"></span>
  </form>
  <main id="live">
    <dl id="summary">
      @for(var fact : page.summary(selected).entrySet())
        <div><dt>${fact.getKey()}</dt><dd>${fact.getValue().isBlank() ? "unknown" : fact.getValue()}</dd></div>
      @endfor
    </dl>
    @if(page.node().containers().isEmpty())
      <p>
        The agent finds no pods on this machine. Either no kubelet runs here, or <code>--path.cgroupfs</code> is not the node's cgroup tree.
        To try the agent without a cluster, start it with <code>--demo</code>.
      </p>
    @endif
    @template.Table(table)
    @if(table.rows().size() < selected.size())
      <p><a href="${query.link(query.order(), true)}">All ${selected.size()} containers</a></p>
    @endif
    @if(!table.hasRanks())
      <p><a href="${query.link(ContainerOrder.EVICTION, query.isAll())}">Show the order of evictions and OOM kills</a></p>
    @endif
    @if(!page.node().alerts().isEmpty())
      <h2>Open alerts</h2>
      <ul>
        @for(var alert : page.node().alerts())
          <li>@if(alert.pod() != null)<a href="${Html.link(alert)}">${alert.podPath()}</a> @endif${alert.sentence()}</li>
        @endfor
      </ul>
    @endif
    @if(!page.lastEnds().isEmpty())
      <h2>Other recent terminations</h2>
      <ul>
        @for(var end : page.lastEnds())
          <li><a href="${Html.link(end)}">${end.podPath()}</a> ${ProblemText.heading(ReportedProblems.of(end), page.node().time())}</li>
        @endfor
      </ul>
    @endif
  </main>
`)
