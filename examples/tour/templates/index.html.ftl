<h1>${greeting} to ${inventory_hostname}</h1>
<#list groups["web"] as other>
<#if other != inventory_hostname>
<a href="http://127.0.0.1:${hostvars[other].http_port}/">${other}</a>
</#if>
</#list>
