package dev.glomers.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.support.error.UserError;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShardTest {
  private static LongStream seeds(SeedRange seeds) {
    return LongStream.range(0, seeds.count()).map(seeds::get);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 10", "4, 4", "4, 10", "7, 1000"})
  void shardsTogetherRunEverySeedExactlyOnce(int count, long totalSeeds) {
    LongStream allSeeds =
        IntStream.range(0, count)
            .mapToObj(index -> SeedRange.of(new Shard(index, count), 5, totalSeeds))
            .flatMapToLong(ShardTest::seeds);
    assertThat(allSeeds.sorted())
        .containsExactlyElementsOf(LongStream.range(5, 5 + totalSeeds).boxed().toList());
  }

  @Test
  void shardOfAnUnboundedSweepRunsEveryNthSeedWithoutOverflow() {
    SeedRange thirdOfFour = SeedRange.of(new Shard(2, 4), 1, Long.MAX_VALUE - 1);
    assertThat(seeds(thirdOfFour).limit(3)).containsExactly(3L, 7L, 11L);
    assertThat(thirdOfFour.get(thirdOfFour.count() - 1)).isGreaterThan(Long.MAX_VALUE - 5);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "JOB_COMPLETION_INDEX=0 JOB_COMPLETIONS=3 | 0 | 3",
        "AWS_BATCH_JOB_ARRAY_INDEX=9 AWS_BATCH_JOB_ARRAY_SIZE=10 | 9 | 10",
        "SLURM_ARRAY_TASK_ID=0 SLURM_ARRAY_TASK_MIN=0 SLURM_ARRAY_TASK_COUNT=4 | 0 | 4",
        "SLURM_ARRAY_TASK_ID=4 SLURM_ARRAY_TASK_MIN=1 SLURM_ARRAY_TASK_COUNT=4 | 3 | 4",
        "CI_NODE_INDEX=1 CI_NODE_TOTAL=2 | 0 | 2",
      })
  void autoReadsTheShardFromTheJobSchedulersVariables(String environment, int index, int count) {
    assertThat(Shard.parse("auto", variables(environment))).isEqualTo(new Shard(index, count));
  }

  @ParameterizedTest
  @CsvSource({
    "HOME=/, no environment variable identifies the shard",
    "JOB_COMPLETION_INDEX=0, variable JOB_COMPLETIONS is missing",
    "JOB_COMPLETION_INDEX=x JOB_COMPLETIONS=2, JOB_COMPLETION_INDEX: not a number: x",
    "SLURM_ARRAY_TASK_ID=7 SLURM_ARRAY_TASK_MIN=1 SLURM_ARRAY_TASK_COUNT=4, 6/4 is outside"
        + " the range 0/4",
  })
  void autoRejectsMissingOrInvalidVariables(String environment, String expectedMessage) {
    assertThatThrownBy(() -> Shard.parse("auto", variables(environment)))
        .isInstanceOf(UserError.class)
        .hasMessageContaining(expectedMessage);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "1/", "/2", "2/2", "-1/2", "0/0", "a/b", "1/2/3"})
  void malformedOrOutOfRangeShardIsRejected(String text) {
    assertThatThrownBy(() -> Shard.parse(text, Map.of()))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("--shard");
  }

  private static Map<String, String> variables(String environment) {
    return Arrays.stream(environment.split(" "))
        .map(assignment -> assignment.split("="))
        .collect(Collectors.toMap(assignment -> assignment[0], assignment -> assignment[1]));
  }
}
