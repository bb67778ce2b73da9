package dev.glomers.gossip.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Arrival.StabilityNotice;
import dev.glomers.protocol.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EncodingTest {
  /** Returns an item whose value equals its position in the log. */
  private static Arrival item(String log, int position) {
    return new Item(log, position, Json.of(position));
  }

  private static Extent extent(String name, int from, Integer... values) {
    return new Extent(name, from, Stream.of(values).map(Json::of).toList());
  }

  private static List<Extent> encode(Arrival... arrivals) {
    return Encoding.encode(List.of(arrivals));
  }

  @Test
  void consecutiveItemsOfOneLogShareAnExtent() {
    assertThat(encode(item("n1.1", 5), item("n1.1", 6), item("n1.1", 7)))
        .containsExactly(extent("n1.1", 4, 5, 6, 7));
  }

  @Test
  void changeOfLogOrGapInPositionsStartsNewExtent() {
    assertThat(encode(item("n1.1", 1), item("n2.1", 2), item("n1.1", 2), item("n1.1", 4)))
        .containsExactly(
            extent("n1.1", 0, 1), extent("n2.1", 1, 2), extent("n1.1", 1, 2), extent("n1.1", 3, 4));
  }

  @Test
  void stabilityNoticeIsEncodedAsEmptyExtentWithEqualsSignBeforeLogName() {
    assertThat(encode(item("n1.1", 1), new StabilityNotice("n1.1", 1), item("n1.1", 2)))
        .containsExactly(extent("n1.1", 0, 1), extent("=n1.1", 1), extent("n1.1", 1, 2));
  }

  @Test
  void extentHoldsAtMostOneThousandItems() {
    List<Arrival> items =
        IntStream.rangeClosed(1, 2001).mapToObj(position -> item("n1.1", position)).toList();
    assertThat(Encoding.encode(items))
        .extracting(extent -> extent.from() + extent.items().size())
        .containsExactly(1000, 2000, 2001);
  }

  @Test
  void totalSizeCountsEveryItemAndEveryStabilityNotice() {
    assertThat(Extent.totalSize(List.of(extent("n1.1", 0, 1, 2, 3), extent("=n1.1", 7))))
        .isEqualTo(4);
  }

  @Test
  void decodingRestoresItemPositionsAndStabilityNotices() {
    assertThat(Encoding.decode(List.of(extent("n1.1", 4, 5, 6), extent("=n1.1", 5))))
        .containsExactly(item("n1.1", 5), item("n1.1", 6), new StabilityNotice("n1.1", 5));
  }

  @Test
  void incarnationStartMarkerIsNeitherItemNorStabilityNotice() {
    Extent marker = Encoding.startMarker("n1.1", 0);
    assertThat(Encoding.isStartMarker(marker)).isTrue();
    assertThat(Encoding.decode(List.of(marker))).isEmpty();
    assertThat(Encoding.isStartMarker(extent("n1.1", 0, 1))).isFalse();
    assertThat(Encoding.isStartMarker(extent("=n1.1", 0))).isFalse();
  }

  @Test
  void encodedVersionVectorMarksStableLengthsWithEqualsSign() {
    Map<String, Integer> fields = Map.of("n1.1", 2, "=n1.1", 1);
    VersionVector version = Encoding.decodeVersion(fields);
    assertThat(version.lengths()).isEqualTo(Map.of("n1.1", 2));
    assertThat(version.stableLength("n1.1")).isEqualTo(1);
    assertThat(Encoding.encodeVersion(version)).isEqualTo(fields);
  }
}
