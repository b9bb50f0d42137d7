/**
 * Certificates and public keys as modules report them. Read {@link
 * dev.plumb.host.x509.CertificateFields} first.
 */
@NullMarked
package dev.plumb.host.x509;

import org.jspecify.annotations.NullMarked;
