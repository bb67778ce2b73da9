/**
 * Owns the child processes and the temporary files of the workbench, so that none of them outlives
 * its purpose or this process. Begin with {@link dev.glomers.support.cleanup.CleanupScope}.
 */
package dev.glomers.support.cleanup;
