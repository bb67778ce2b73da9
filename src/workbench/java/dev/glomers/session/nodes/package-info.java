/**
 * Says what is under test, and builds it. Begin with {@link
 * dev.glomers.session.nodes.NodesUnderTest}, whose three cases all commands share.
 */
package dev.glomers.session.nodes;
