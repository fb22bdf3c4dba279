@param AdvicePage page
!{var advice = page.advice();}
@template.Subpage(title = page.title(), time = page.time(), namespace = page.namespace(), main = @`
  @if(advice.containers().isEmpty() && advice.unobserved() == 0)
    <p>This node has no containers${page.namespace().isEmpty() ? "" : " in the namespace " + page.namespace()}. <a href="/?view=advice">Show all namespaces</a></p>
  @elseif(AdviceText.groups(advice).isEmpty())
    <p>The agent recommends no change.</p>
  @endif
  @for(var group : AdviceText.groups(advice))
    <h2>${group.heading()}</h2>
    <table class="advice">
      <thead><tr>
        <th scope="col">Container</th><th scope="col">Field</th><th scope="col">Now</th><th scope="col">Recommended</th><th scope="col">Why</th>
      </tr></thead>
      @for(var container : group.containers())
        !{var rows = AdviceRow.of(container, group.change());}
        <tbody>
          @for(var row : gg.jte.support.ForSupport.of(rows))
            <tr>
              @if(row.isFirst())
                <th scope="rowgroup" rowspan="${rows.size()}">
                  <a href="${Html.link(container)}">${container.podPath()}</a> <b>${container.container()}</b>${AdviceText.observed(container)}
                </th>
              @endif
              @template.Cell("Field", row.get().field())
              @template.Cell("Now", row.get().current())
              @template.Cell("Recommended", row.get().recommended())
              @template.Cell("Why", row.get().why())
            </tr>
          @endfor
        </tbody>
      @endfor
    </table>
  @endfor
  <p>${AdviceText.requestedShares(advice)}</p>
  <p>${AdviceText.unobserved(advice)}A pod's page has a resources block to copy. ${AdviceText.LOWER_VALUES}</p>
`)
