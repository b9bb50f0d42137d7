package dev.plumb.builtin.pkg;

import dev.plumb.module.Arg;
import dev.plumb.value.Secret;
import java.util.Map;
import java.util.Optional;

/** Further arguments of yum_repository, each a line of the same name. */
record YumRepositorySettings(
    @Arg(doc = "Whether yum downloads in parallel.", example = "true") Optional<Boolean> async,
    @Arg(doc = "The bandwidth that a percentage in throttle refers to.", example = "10M")
        Optional<String> bandwidth,
    @Arg(doc = "The relative cost of its downloads.", example = "500") Optional<String> cost,
    @Arg(doc = "Whether requests count the host for statistics.", example = "false")
        Optional<Boolean> countme,
    @Arg(doc = "The size of delta metadata from which yum skips it.", example = "100")
        Optional<String> deltarpmMetadataPercentage,
    @Arg(doc = "The size of a delta from which it is not used.", example = "75")
        Optional<String> deltarpmPercentage,
    @Arg(doc = "Whether its groups of packages are used.", example = "false")
        Optional<Boolean> enablegroups,
    @Arg(doc = "roundrobin or priority.", example = "priority") Optional<String> failovermethod,
    @Arg(doc = "The URL of the CA of its keys.", example = "https://example.com/ca.asc")
        Optional<String> gpgcakey,
    @Arg(doc = "What proxies can cache: all, packages or none.", example = "packages")
        Optional<String> httpCaching,
    @Arg(doc = "The URL of further configuration.", example = "file:///etc/yum/more.conf")
        Optional<String> include,
    @Arg(doc = "The IP version: 4, 6 or whatever.", example = "'4'") Optional<String> ipResolve,
    @Arg(doc = "Whether connections stay open.", example = "true") Optional<Boolean> keepalive,
    @Arg(doc = "The age at which its lists expire.", example = "6h")
        Optional<String> metadataExpire,
    @Arg(doc = "The commands that accept expired lists.", example = "never")
        Optional<String> metadataExpireFilter,
    @Arg(doc = "The age at which its list of mirrors expires.", example = "6h")
        Optional<String> mirrorlistExpire,
    @Arg(doc = "The user for its server.", example = "deploy") Optional<String> username,
    @Arg(doc = "The password for its server.", example = "${repo_password}")
        Optional<Secret> password,
    @Arg(doc = "Whether other repositories cannot update its packages.", example = "true")
        Optional<Boolean> protect,
    @Arg(doc = "The URL of a proxy; _none_ means none.", example = "http://proxy.example.com:3128")
        Optional<String> proxy,
    @Arg(doc = "The user for the proxy.", example = "deploy") Optional<String> proxyUsername,
    @Arg(doc = "The password for the proxy.", example = "${proxy_password}")
        Optional<Secret> proxyPassword,
    @Arg(doc = "The number of attempts of a download.", example = "3") Optional<String> retries,
    @Arg(doc = "Whether the plugin for S3 is used.", example = "true") Optional<Boolean> s3Enabled,
    @Arg(doc = "Whether yum checks that it can read the certificates.", example = "true")
        Optional<Boolean> sslCheckCertPermissions,
    @Arg(doc = "The limit for downloads per second.", example = "1M") Optional<String> throttle,
    @Arg(doc = "The timeout for connections, in seconds.", example = "60") Optional<String> timeout,
    @Arg(doc = "Variables that are shown after its ID.", example = "basearch")
        Optional<String> uiRepoidVars) {

  void addTo(Map<String, Object> lines) {
    lines.put("async", async);
    lines.put("bandwidth", bandwidth);
    lines.put("cost", cost);
    lines.put("countme", countme);
    lines.put("deltarpm_metadata_percentage", deltarpmMetadataPercentage);
    lines.put("deltarpm_percentage", deltarpmPercentage);
    lines.put("enablegroups", enablegroups);
    lines.put("failovermethod", failovermethod);
    lines.put("gpgcakey", gpgcakey);
    lines.put("http_caching", httpCaching);
    lines.put("include", include);
    lines.put("ip_resolve", ipResolve);
    lines.put("keepalive", keepalive);
    lines.put("metadata_expire", metadataExpire);
    lines.put("metadata_expire_filter", metadataExpireFilter);
    lines.put("mirrorlist_expire", mirrorlistExpire);
    lines.put("username", username);
    lines.put("password", password.map(Secret::reveal));
    lines.put("protect", protect);
    lines.put("proxy", proxy);
    lines.put("proxy_username", proxyUsername);
    lines.put("proxy_password", proxyPassword.map(Secret::reveal));
    lines.put("retries", retries);
    lines.put("s3_enabled", s3Enabled);
    lines.put("ssl_check_cert_permissions", sslCheckCertPermissions);
    lines.put("throttle", throttle);
    lines.put("timeout", timeout);
    lines.put("ui_repoid_vars", uiRepoidVars);
  }
}
