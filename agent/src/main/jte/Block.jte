@param String title
@param String detail
@param java.util.List<String> yaml
<h3>${title} <span>${detail}</span>@if(ResourcesYaml.setsValue(yaml)) <button class="copy" type="button" hidden>Copy</button>@endif</h3>
<pre class="yaml">${String.join("\n", yaml) + "\n"}</pre>
