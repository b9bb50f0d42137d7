/**
 * Certificates and public keys as modules report them. Read {@link
 * dev.plumb.builtin.crypto.x509.CertificateFields} first.
 */
@NullMarked
package dev.plumb.builtin.crypto.x509;

import org.jspecify.annotations.NullMarked;
