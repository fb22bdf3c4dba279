@param String text
@param PodLinks links
@for(var part : links.split(text))@if(part.isPod())<a href="${Html.link(part.text())}">${part.text()}</a>@else${part.text()}@endif@endfor