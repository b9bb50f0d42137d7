${greeting} to ${inventory_hostname}
<#list admins as admin>
Ask ${admin} for help.
</#list>
