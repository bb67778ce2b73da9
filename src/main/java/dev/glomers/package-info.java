/**
 * Two products share this tree, and {@link dev.glomers.Main} starts one or the other.
 *
 * <ul>
 *   <li>The <em>solutions</em> are in {@code challenge}, {@code gossip} and {@code consensus}. They
 *       are written against {@code runtime} and {@code protocol}, and {@code node} runs one as a
 *       process.
 *   <li>The <em>tester</em> finds what is wrong with anyone's node. Begin with its commands in
 *       {@code cli}, or with its API in {@code simulation}.
 * </ul>
 *
 * <p>Both products use {@code part}, {@code config}, {@code startup} and {@code support}. The page
 * {@code src/docs/architecture.md} has the full map.
 */
package dev.glomers;
