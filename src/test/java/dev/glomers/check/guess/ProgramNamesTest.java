package dev.glomers.check.guess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the assignment of programs to parts, with the layouts that repositories commonly have. */
class ProgramNamesTest {
  private final ProgramNames names = new ProgramNames(Path.of("").toAbsolutePath());

  private static UserProgram program(String path) {
    return new UserProgram(Path.of(path), UserProgram.Kind.GO, null, List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "cmd/maelstrom-echo, 1",
    "UniqueIds, 2",
    "challenge-03b, 3",
    "src/g_counter.py, 4",
    "ch6bc, 6",
    "solutions/05, 5",
    "task-2-go, 2",
    "src/main/java/GCounterServer.java, 4",
    "unique-ids/way-1a, 2",
    "4-pn-counter, ''",
    "txn_list_append.py, ''",
    "kafka-lin-kv, 5",
    "maelstromecho, 1",
    "Kafkalog, 5",
    "pncounter, ''",
    "encounter, ''",
    "step1, ''",
    "3rd-party/v2, ''"
  })
  void pathNamesItsChallenge(String path, String challenge) {
    assertThat(Stream.of("1", "2", "3", "4", "5", "6"))
        .filteredOn(each -> names.namesChallenge(program(path), each))
        .containsExactlyElementsOf(challenge.isEmpty() ? List.of() : List.of(challenge));
  }

  @ParameterizedTest
  @CsvSource({
    "3, broadcast, 3a=broadcast",
    "3, src/main/java/de/me/Broadcast.java, 3a=src/main/java/de/me/Broadcast.java",
    "3, 3a 3b 3d, 3a=3a 3b=3b 3d=3d",
    "5, kafka_c.go kafka.go, 5a=kafka.go 5c=kafka_c.go",
    "5, efficient multi-node single-node, 5a=single-node 5b=multi-node 5c=efficient",
    "6, 6bc-txn 6a-txn, 6a=6a-txn 6b=6bc-txn 6c=6bc-txn",
    "6, committed single uncommitted, 6a=single 6b=uncommitted 6c=committed",
    "3, c3/v1-single-node c3/v2-multi-node, 3a=c3/v1-single-node 3b=c3/v2-multi-node",
    "3, efficient-part-2 efficient-part-1, 3d=efficient-part-1 3e=efficient-part-2",
    "3, efficient-ii efficient, 3d=efficient 3e=efficient-ii",
    "5, 10-kafka 8-kafka 9-kafka, 5a=8-kafka 5b=9-kafka 5c=10-kafka",
    "3, broadcast2.py broadcast.py, 3a=broadcast.py 3b=broadcast2.py",
    "3, multi multi-ft multi-draft, 3b=multi 3c=multi-ft",
    "3, single-node multinode, 3a=single-node 3b=multinode",
    "3, faulttolerant multinodebroadcast singlenode, 3a=singlenode 3b=multinodebroadcast 3c=faulttolerant",
    "6, readcommitted ReaduncommittedTxn, 6b=ReaduncommittedTxn 6c=readcommitted",
    "6, multinode-txn txn, 6a=txn",
    "3, efficiency-2 efficiency-1, 3d=efficiency-1 3e=efficiency-2",
    "6, read-commited read-uncommited, 6b=read-uncommited 6c=read-commited",
    "3, default, 3a=default",
    "4, counter-with-crdt counter, 4=counter"
  })
  void eachPartGetsTheProgramWhoseNameFitsBest(String challenge, String paths, String expected) {
    List<Lesson> lessons =
        Course.lessons().stream().filter(each -> each.challenge().equals(challenge)).toList();
    List<UserProgram> programs =
        Stream.of(paths.split(" ")).map(ProgramNamesTest::program).toList();

    assertThat(names.assign(lessons, programs).entrySet())
        .extracting(entry -> entry.getKey() + "=" + entry.getValue().path())
        .containsExactly(expected.split(" "));
  }
}
