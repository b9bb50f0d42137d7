package dev.plumb.builtin.cluster.calico;

import dev.plumb.module.Arg;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The files with which calicoctl and the node reach an etcd that uses TLS. */
record EtcdCertificates(
    @Arg(doc = "The CA certificate of etcd.", example = "/etc/etcd/ca.crt")
        Optional<RemotePath> etcdCaCertFile,
    @Arg(doc = "The client certificate for etcd.", example = "/etc/etcd/client.crt")
        Optional<RemotePath> etcdCertFile,
    @Arg(doc = "The key of the client certificate.", example = "/etc/etcd/client.key")
        Optional<RemotePath> etcdKeyFile) {

  EtcdCertificates {
    if (etcdCertFile.isPresent() != etcdKeyFile.isPresent()) {
      throw new IllegalArgumentException(
          "must have both \"etcd_cert_file\" and \"etcd_key_file\", or neither");
    }
  }

  /** Returns the variables that configure calicoctl's datastore. */
  Map<String, String> environment(List<String> endpoints) {
    Map<String, String> environment = new TreeMap<>();
    environment.put("ETCD_ENDPOINTS", String.join(",", endpoints));
    etcdCaCertFile.ifPresent(path -> environment.put("ETCD_CA_CERT_FILE", path.value()));
    etcdCertFile.ifPresent(path -> environment.put("ETCD_CERT_FILE", path.value()));
    etcdKeyFile.ifPresent(path -> environment.put("ETCD_KEY_FILE", path.value()));
    return environment;
  }
}
