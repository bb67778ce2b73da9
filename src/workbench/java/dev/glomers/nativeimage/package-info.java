/**
 * Configures the build of the native executable. GraalVM runs {@link
 * dev.glomers.nativeimage.NativeFeature}, which {@code application.properties} names. The resources
 * that the executable contains are listed under {@code META-INF/native-image}. No running process
 * uses this package.
 */
package dev.glomers.nativeimage;
