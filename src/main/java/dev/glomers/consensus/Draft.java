package dev.glomers.consensus;

import dev.glomers.consensus.PersistentState.KeyValue;
import dev.glomers.protocol.Json;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The map that a command receives. It behaves like a {@link LinkedHashMap} that is a copy of the
 * state, but it only collects the command's changes, and never modifies the state itself. A command
 * therefore pays only for the keys that it uses, and a command that fails leaves nothing to undo.
 */
final class Draft extends AbstractMap<Json, Json> {
  private Map<Json, Json> state;

  /** The keys of the state that the command has removed, even if it has added them again. */
  private final Set<Json> removed = new LinkedHashSet<>();

  /** The entries of the state that the command has used and not removed. They keep their order. */
  private final Map<Json, EntryCopy> copies = new LinkedHashMap<>();

  /** The entries that follow those of the state. Each key is new, or is in {@link #removed}. */
  private final Map<Json, Json> added = new LinkedHashMap<>();

  /** The order of the state's keys, which iterators share once a key is removed, or null. */
  private @Nullable KeyOrder sharedOrder;

  /** Counts the keys that were added or removed, so that an iterator can fail fast. */
  private int modificationCount;

  /** A copy of one of the state's entries, which a command may write. */
  @SuppressWarnings("serial") // An entry is never serialized.
  private final class EntryCopy extends SimpleEntry<Json, Json> {
    boolean isWritten;

    EntryCopy(Json key) {
      super(key, state.get(key));
    }

    @Override
    public Json setValue(Json value) {
      isWritten = true;
      return super.setValue(value);
    }
  }

  Draft(Map<Json, Json> state) {
    this.state = state;
  }

  /** Returns the changes that turn the state into the contents of this map. */
  Changes changes() {
    List<KeyValue> written = new ArrayList<>(copies.size() + added.size());
    for (EntryCopy copy : copies.values()) {
      if (copy.isWritten) {
        written.add(new KeyValue(copy.getKey(), copy.getValue()));
      }
    }
    added.forEach((key, value) -> written.add(new KeyValue(key, value)));
    return new Changes(List.copyOf(removed), List.copyOf(written), Optional.empty());
  }

  /** Discards the changes. This map and its views show the given state from now on. */
  void resetTo(Map<Json, Json> newState) {
    state = newState;
    removed.clear();
    copies.clear();
    added.clear();
  }

  private boolean keepsKeyOfState(Object key) {
    return state.containsKey(key) && !removed.contains(key);
  }

  private EntryCopy copyOf(Json key) {
    return copies.computeIfAbsent(key, EntryCopy::new);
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
    EntryCopy copy = copies.get(key);
    if (copy != null) {
      return copy.getValue();
    }
    return keepsKeyOfState(key) ? state.get(key) : added.get(key);
  }

  @Override
  public @Nullable Json put(Json key, Json value) {
    modificationCount += containsKey(key) ? 0 : 1;
    return keepsKeyOfState(key) ? copyOf(key).setValue(value) : added.put(key, value);
  }

  @Override
  public @Nullable Json remove(Object key) {
    modificationCount += containsKey(key) ? 1 : 0;
    if (!keepsKeyOfState(key)) {
      return added.remove(key);
    }
    Json value = get(key);
    removed.add((Json) key);
    copies.remove(key);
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
   * The keys of the state by position, as far as an iterator has read them. A removed key is
   * skipped only once, so a command that keeps removing the first key does not take quadratic time.
   */
  private final class KeyOrder {
    private final Iterator<Json> unread = state.keySet().iterator();
    private final NavigableMap<Integer, Json> keysByPosition = new TreeMap<>();
    private int readCount;

    /** Returns the next key that has not been removed, with its position, or null at the end. */
    @Nullable Entry<Integer, Json> after(int position) {
      while (true) {
        Entry<Integer, Json> next = keysByPosition.higherEntry(position);
        if (next == null && unread.hasNext()) {
          keysByPosition.put(++readCount, unread.next());
        } else if (next != null && removed.contains(next.getValue())) {
          keysByPosition.remove(next.getKey());
        } else {
          return next;
        }
      }
    }
  }

  /** Visits the remaining entries of the state, and then the added entries. */
  private final class EntryIterator implements Iterator<Entry<Json, Json>> {
    private final KeyOrder order;
    private int position;
    private final Iterator<Entry<Json, Json>> addedEntries = added.entrySet().iterator();
    private int remaining = size();
    private int expectedModificationCount = modificationCount;

    /** The entry that {@link #remove} would remove, or null if there is none. */
    private @Nullable Entry<Json, Json> current;

    EntryIterator() {
      if (sharedOrder == null || removed.isEmpty()) {
        sharedOrder = new KeyOrder();
      }
      order = sharedOrder;
    }

    @Override
    public boolean hasNext() {
      return remaining > 0;
    }

    @Override
    public Entry<Json, Json> next() {
      requireUnmodified();
      remaining--;
      Entry<Integer, Json> key = order.after(position);
      if (key == null) {
        current = addedEntries.next();
      } else {
        position = key.getKey();
        current = copyOf(key.getValue());
      }
      return current;
    }

    @Override
    public void remove() {
      if (current == null) {
        throw new IllegalStateException("remove() must follow next()");
      }
      requireUnmodified();
      if (current instanceof EntryCopy) {
        Draft.this.remove(current.getKey());
      } else {
        addedEntries.remove();
        modificationCount++;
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
