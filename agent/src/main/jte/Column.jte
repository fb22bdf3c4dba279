@param String title
@param io.kubepods.diagnosis.report.ContainerOrder order
@param NodeQuery query
@if(query == null)
  <th scope="col">${title}</th>
@else
  !{String direction = order.isAscending() ? "ascending" : "descending";}
  !{String sort = order == query.order() ? direction : null;}
  <th scope="col" aria-sort="${sort}"><button form="filter" name="sort" value="${NodeQuery.label(order)}">${title}</button></th>
@endif
