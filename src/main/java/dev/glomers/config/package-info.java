/**
 * Builds a configuration from files, the environment and {@code -D} options, as Quarkus does. This
 * package knows profiles and properties, but not what a part is. Begin at {@link
 * dev.glomers.config.Configuration}. The subpackage {@code source} reads the files, and {@code
 * required} lets a part leave out the properties of other challenges.
 *
 * <h2>The path of one property</h2>
 *
 * <p>In {@code glomers node 3d}, the bean {@code Gossip} gets {@code glomers.gossip.interval} in
 * these steps:
 *
 * <ol>
 *   <li>{@code Main} passes the {@code -D} options to {@link
 *       dev.glomers.config.CommandLineProperties}, which makes them system properties.
 *   <li>{@code startup.ProcessConfig} asks {@code part.PartSources} for the sources of part 3d.
 *       {@link dev.glomers.config.source.ConfigFiles} reads them, among them {@code
 *       config/application.properties} with {@code %3d-broadcast.glomers.gossip.interval=335ms}.
 *   <li>Quarkus starts, and passes its configuration builder to {@code ProcessConfig}. The builder
 *       already has the environment and the system properties, and {@link
 *       dev.glomers.config.Configuration#addSourcesTo} adds the sources.
 *   <li>SmallRye Config takes the value from the source with the highest {@linkplain
 *       dev.glomers.config.source.Ordinals ordinal}. So {@code -Dglomers.gossip.interval=1s}
 *       overrides the variable {@code GLOMERS_GOSSIP_INTERVAL}, which overrides the file.
 *   <li>Quarkus injects the {@code @ConfigMapping} interface {@code GossipConfig} into {@code
 *       Gossip}, and its method {@code interval()} returns the value.
 * </ol>
 *
 * <p>A simulation runs several parts in one process, so it differs in steps 3 and 5. Each {@code
 * part.Part} has a {@code Configuration} of its own, whose builder comes from the {@link
 * dev.glomers.config.ConfigTemplate}. The simulator's injector gets {@code GossipConfig} from
 * {@link dev.glomers.config.Configuration#mapping}.
 *
 * <h2>Listing properties</h2>
 *
 * <p>The workbench's {@code ValueOrigins} says where each value comes from, and {@link
 * dev.glomers.config.DeclaredProperties} lists the properties that exist. That list comes from the
 * class index, and reading the index takes a third of a node's start, so a node asks for the list
 * only when it meets a name that it does not know.
 */
package dev.glomers.config;
