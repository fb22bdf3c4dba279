@import io.kubepods.diagnosis.report.ContainerOrder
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
      <a href="/${query.adviceLink()}">recommended resources</a>
    </p>
  </header>
  <form id="filter" role="search" autocomplete="off">
    <label>Namespace <select name="namespace">
      <option value="">all</option>
      @for(String name : page.namespaces())
        <option selected="${name.equals(query.namespace())}">${name}</option>
      @endfor
    </select></label>
    <label>Name <input name="find" type="search" value="${query.find()}"></label>
    @if(query.isAll())
      <input type="hidden" name="all" value="1">
    @endif
    <button name="sort" value="${NodeQuery.label(query.order())}">Filter</button>
  </form>
  <p id="status" role="status"></p>
  <main id="live">
    @template.Made(page.node().time())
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
    @elseif(selected.isEmpty())
      <p>No container matches this filter. <a href="/">Show all containers</a></p>
    @endif
    @template.Table(table)
    @if(table.rows().size() < selected.size())
      <p><a href="${query.link(query.order(), true)}">All ${selected.size()} containers</a></p>
    @endif
    @if(!table.hasRanks())
      <p><a href="${query.link(ContainerOrder.EVICTION, query.isAll())}">Show the order of evictions and OOM kills</a></p>
    @endif
    !{var links = PodLinks.of(page.node(), page.ends(), "");}
    !{var alerts = page.alerts(selected);}
    @if(!alerts.isEmpty())
      <h2>Open alerts</h2>
      <ul>
        @for(var alert : alerts)
          <li>@if(alert.pod() != null)<a href="${Html.link(alert)}">${alert.podPath()}</a> @endif@template.Text(alert.sentence(), links)</li>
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
