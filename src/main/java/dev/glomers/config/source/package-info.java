/**
 * Finds and reads the configuration files, and turns each into a {@code ConfigSource} with a
 * priority. All of this works before Quarkus starts.
 *
 * <p>Begin at {@link dev.glomers.config.source.Ordinals}, which lists every location in the order
 * of priority. {@link dev.glomers.config.source.ConfigFiles} searches these locations, with the
 * help of {@link dev.glomers.config.source.FileNames} and {@code WorkingDirectory}, and reads each
 * {@link dev.glomers.config.source.ConfigFile}. {@link dev.glomers.config.source.Profiles} reads
 * from the files which profiles exist and which are requested. {@link
 * dev.glomers.config.source.Tuning} gives a part's file its values from the shared file. {@link
 * dev.glomers.config.source.ValueLines} finds the line of a refused value.
 *
 * <p>{@link dev.glomers.config.source.ChallengeDefaults} supplies the defaults that depend on the
 * challenge, and {@link dev.glomers.config.source.Misspellings} reports the settings that would
 * otherwise be ignored silently.
 */
package dev.glomers.config.source;
