@param io.kubepods.report.AdviceReport advice
@template.Subpage(title = "Recommended resources", main = @`
  @for(var group : AdviceText.groups(advice))
    <h2>${group.heading()}</h2>
    @for(var container : group.containers())
      <p><a href="${Html.link(container)}">${container.podPath()}</a> ${container.container()}${AdviceText.observed(container)}</p>
      <ul>
        @for(var setting : AdviceText.listed(container, group.change()))
          <li><b>${AdviceText.change(setting)}</b>: ${AdviceText.reason(setting)}</li>
        @endfor
        @for(var note : AdviceText.notes(container, group.change()))
          <li>${note}</li>
        @endfor
      </ul>
    @endfor
  @endfor
  <p>${AdviceText.requestedShares(advice)}</p>
  <p>${AdviceText.unobserved(advice)}A pod's page has a resources block to copy. ${AdviceText.LOWER_VALUES}</p>
`)
