package dev.glomers.consensus;

import dev.glomers.consensus.PersistentState.KeyValue;
import dev.glomers.protocol.Json;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The map that a command receives. It behaves like a {@link LinkedHashMap} that is a copy of the
 * state, but it only collects the command's changes, and never modifies the state itself. A command
 * that only reads therefore copies nothing, and a command that fails leaves nothing to undo.
 */
final class Draft extends AbstractMap<Json, Json> {
  private Map<Json, Json> state;

  /** The keys of the state that the command has removed, even if it has added them again. */
  private final Set<Json> removed = new LinkedHashSet<>();

  /** The new values of the state's keys. A key that is also in {@link #removed} is removed. */
  private Map<Json, Json> overwritten = new LinkedHashMap<>();

  /** The entries that follow those of the state. Each key is new, or is in {@link #removed}. */
  private final Map<Json, Json> added = new LinkedHashMap<>();

  /** Null while {@link #removed} is empty, in which case a new iterator reads the state itself. */
  private @Nullable KeptEntries keptEntries;

  /** Counts the keys that were added or removed, so that an iterator can fail fast. */
  private int modificationCount;

  /** A view of one of the state's entries. It holds no change, so the draft need not keep it. */
  private static final class StateEntry implements Entry<Json, Json> {
    private final Json key;
    private final Json original;
    private final Map<Json, Json> overwritten;

    StateEntry(Entry<Json, Json> entry, Map<Json, Json> overwritten) {
      key = entry.getKey();
      original = entry.getValue();
      this.overwritten = overwritten;
    }

    @Override
    public Json getKey() {
      return key;
    }

    @Override
    public Json getValue() {
      return overwritten.getOrDefault(key, original);
    }

    @Override
    public Json setValue(Json value) {
      Json previous = getValue();
      overwritten.put(key, value);
      return previous;
    }

    @Override
    public boolean equals(Object other) {
      return new SimpleEntry<>(this).equals(other);
    }

    @Override
    public int hashCode() {
      return key.hashCode() ^ Objects.hashCode(getValue());
    }

    @Override
    public String toString() {
      return key + "=" + getValue();
    }
  }

  Draft(Map<Json, Json> state) {
    this.state = state;
  }

  /** Returns the changes that turn the state into the contents of this map. */
  Changes changes() {
    List<KeyValue> written = new ArrayList<>(overwritten.size() + added.size());
    overwritten.forEach((key, value) -> written.add(new KeyValue(key, value)));
    written.removeIf(entry -> removed.contains(entry.key()));
    added.forEach((key, value) -> written.add(new KeyValue(key, value)));
    return new Changes(List.copyOf(removed), List.copyOf(written), Optional.empty());
  }

  /** Discards the changes. This map and its views show the given state from now on. */
  void resetTo(Map<Json, Json> newState) {
    state = newState;
    removed.clear();
    overwritten = new LinkedHashMap<>(); // Entries in a command's result still read the old map.
    added.clear();
    keptEntries = null;
  }

  private boolean keepsKeyOfState(Object key) {
    return state.containsKey(key) && !removed.contains(key);
  }

  @Override
  public int size() {
    return state.size() - removed.size() + added.size();
  }

  @Override
  public boolean containsKey(Object key) {
    return keepsKeyOfState(key) || added.containsKey(key);
  }

  @Override
  public @Nullable Json get(Object key) {
    return keepsKeyOfState(key) ? overwritten.getOrDefault(key, state.get(key)) : added.get(key);
  }

  @Override
  public @Nullable Json put(Json key, Json value) {
    modificationCount += containsKey(key) ? 0 : 1;
    Json previous = get(key);
    (keepsKeyOfState(key) ? overwritten : added).put(key, value);
    return previous;
  }

  @Override
  public @Nullable Json remove(Object key) {
    modificationCount += containsKey(key) ? 1 : 0;
    if (!keepsKeyOfState(key)) {
      return added.remove(key);
    }
    if (keptEntries == null) {
      keptEntries = new KeptEntries();
    }
    Json value = get(key);
    removed.add((Json) key);
    return value;
  }

  /** The inherited view would search all keys to remove one of them. */
  @Override
  public Set<Json> keySet() {
    return new View<>(super.keySet()) {
      @Override
      public boolean contains(Object key) {
        return containsKey(key);
      }

      @Override
      public boolean remove(Object key) {
        return Draft.this.remove(key) != null;
      }
    };
  }

  @Override
  public Set<Entry<Json, Json>> entrySet() {
    return new View<>(EntryIterator::new);
  }

  /** A set that has one element for each entry of this map. */
  private class View<E> extends AbstractSet<E> {
    private final Iterable<E> elements;

    View(Iterable<E> elements) {
      this.elements = elements;
    }

    @Override
    public int size() {
      return Draft.this.size();
    }

    @Override
    public Iterator<E> iterator() {
      return elements.iterator();
    }
  }

  /**
   * The entries of the state as a linked list, as far as an iterator has read them. A removed key
   * is unlinked, so a command that keeps removing the first key does not take quadratic time.
   */
  private final class KeptEntries {
    private final Iterator<Entry<Json, Json>> unread = state.entrySet().iterator();
    private final Map<@Nullable Json, Entry<Json, Json>> successors = new HashMap<>();

    /** Returns the entry after a kept key, or the first entry for null. That entry must exist. */
    Entry<Json, Json> after(@Nullable Json key) {
      Entry<Json, Json> next = successors.computeIfAbsent(key, lastRead -> unread.next());
      while (removed.contains(next.getKey())) {
        next = Objects.requireNonNullElseGet(successors.remove(next.getKey()), unread::next);
        successors.put(key, next);
      }
      return next;
    }
  }

  /** Visits the remaining entries of the state, and then the added entries. */
  private final class EntryIterator implements Iterator<Entry<Json, Json>> {
    private final Iterator<Entry<Json, Json>> stateEntries = state.entrySet().iterator();
    private final Iterator<Entry<Json, Json>> addedEntries = added.entrySet().iterator();
    private final @Nullable KeptEntries kept = keptEntries;
    private int remainingOfState = state.size() - removed.size();
    private int expectedModificationCount = modificationCount;
    private @Nullable Json lastKeptKey;

    /** The entry that {@link #remove} would remove, or null if there is none. */
    private @Nullable Entry<Json, Json> current;

    @Override
    public boolean hasNext() {
      return remainingOfState > 0 || addedEntries.hasNext();
    }

    @Override
    public Entry<Json, Json> next() {
      requireUnmodified();
      lastKeptKey = current == null ? lastKeptKey : current.getKey();
      if (remainingOfState == 0) {
        current = addedEntries.next();
        return current;
      }
      remainingOfState--;
      current = kept == null ? stateEntries.next() : kept.after(lastKeptKey);
      return new StateEntry(current, overwritten);
    }

    @Override
    public void remove() {
      if (current == null) {
        throw new IllegalStateException("remove() must follow next()");
      }
      requireUnmodified();
      if (added.containsKey(current.getKey())) {
        addedEntries.remove();
        modificationCount++;
      } else {
        Draft.this.remove(current.getKey());
      }
      expectedModificationCount = modificationCount;
      current = null;
    }

    private void requireUnmodified() {
      if (modificationCount != expectedModificationCount) {
        throw new ConcurrentModificationException();
      }
    }
  }
}
