@param String title
@param String value
<td data-is="${value.isEmpty() ? null : title}">${value}</td>
