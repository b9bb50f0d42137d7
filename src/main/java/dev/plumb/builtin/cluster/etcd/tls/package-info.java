/**
 * Module {@code etcd_certificates}, which keeps the CA and the certificates of an etcd cluster on
 * its hosts. Read {@link dev.plumb.builtin.cluster.etcd.tls.EtcdCertificatesModule} first.
 */
@NullMarked
package dev.plumb.builtin.cluster.etcd.tls;

import org.jspecify.annotations.NullMarked;
