@param io.kubepods.diagnosis.Problem problem
@param java.time.Instant now
<section class="verdict ${Html.level(problem)}">
  <h2><small>${Html.level(problem)}</small> ${ProblemText.capitalized(ProblemText.heading(problem, now))}</h2>
  <dl>
    @for(var part : ProblemText.parts(problem).entrySet())
      <dt>${part.getKey()}</dt>
      @for(String sentence : part.getValue())
        <dd>${sentence}</dd>
      @endfor
    @endfor
  </dl>
</section>
