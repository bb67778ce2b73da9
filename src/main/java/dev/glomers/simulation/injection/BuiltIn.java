package dev.glomers.simulation.injection;

/** The beans that the simulator supplies, because no class of the application defines them. */
enum BuiltIn {
  // In a real node, the package dev.glomers.node defines these.
  MESSAGE_BUS,
  SCHEDULER,
  STORAGE,
  SEQ_KV,
  LIN_KV,
  LWW_KV,
  TSO,

  // In a real node, Quarkus defines these.
  CONFIG,
  CONFIG_MAPPING,
  CONFIG_PROPERTY,
  LOGGER,
  OBJECT_MAPPER
}
