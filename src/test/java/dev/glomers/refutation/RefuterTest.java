package dev.glomers.refutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Doctors a true explanation of a handmade trace, and expects the refuter to notice. */
class RefuterTest {
  /**
   * Each line has a time in seconds and an event. A message has its fate, its route and its body.
   */
  private static final String EVENTS =
      """
      1 delivered c1 n0 {"type":"add","msg_id":1,"delta":3}
      1 delivered n0 seq-kv {"type":"write","msg_id":1,"key":"log","value":[1,2,3]}
      1 delivered seq-kv n0 {"type":"write_ok","in_reply_to":1}
      1 fault-started "fault":"partition","what":"[n0] cut from [n1]"
      1 dropped n0 n1 {"type":"gossip","delta":3}
      1 delivered n0 c1 {"type":"add_ok","in_reply_to":1}
      2 killed "node":"n0"
      3 logged "node":"n1","line":"n1: KeyError: total"
      3 delivered c2 n1 {"type":"read","msg_id":1}
      3 delivered n1 seq-kv {"type":"read","msg_id":1,"key":"log"}
      3 delivered seq-kv n1 {"type":"error","in_reply_to":1,"code":20,"text":"no key"}
      3 delivered n1 seq-kv {"type":"write","msg_id":2,"key":"log","value":[1,2]}
      3 delivered seq-kv n1 {"type":"write_ok","in_reply_to":2}
      4 delivered n1 c2 {"type":"read_ok","in_reply_to":1,"value":0}
      5 delivered c2 n1 {"type":"add","msg_id":2,"delta":1}
      5 sent n1 n0 {"type":"gossip","delta":1}
      """;

  private static final String OUTPUT =
      """
      part    verdict
      g-set   invalid

      g-set: lost-add in seeds 7, 9

      g-set, seed 7
      lost-add: n1's final read returned 0, but the sum is
        higher

       1.000 s  -- partition: [n0] cut from [n1]
                c1 → n0 add delta=3
                  n0 → seq-kv write key="log" value=[…,3]        main.go:38 ← 12
                  n0 → n1 gossip delta=3 DROPPED (3)
                n0 → c1 add_ok (4)
       2.000 s  -- n0 is killed
       3.000 s  c2 → n1 read (6)
                  seq-kv → n1 error 20 no key (1)
                  n1 → seq-kv write key="log"
                      value=[1,2] (2)
                                                                      main.go:38
       4.000 s  n1 → c2 read_ok value=0
       5.000 s  c2 → n1 add delta=1 NO REPLY (5)
                n1 → n0 gossip delta=1 NOT DELIVERED

      (1) seq-kv answered the read of n1 from an outdated copy: key "log" already
          held [1,2,3].
      (2) n1 wrote [1,2] to key "log" without cas, over the [1,2,3] that n0 had
          written. n1 had not read that value.
      (3) Between the add and the read, the network dropped the only message to n1
          that contained 3. None was sent after 1.000 s.
      (4) n0 was killed at 2.000 s, after it had sent this add_ok.
      (5) From 5.000 s on, n1 received 1 add request from clients and replied to none.
      (6) n1 wrote to its stderr at 3.000 s, after this message: KeyError: total
      At the end, n1 has 1 goroutine waiting for a lock.                  main.go:36

      main.go:38  kv.Write(ctx, "log", entries)

      Hint: Use cas.

        to reproduce:
          glomers simulate g-set --seed 7
      """;

  @Test
  void trueExplanationIsNotRefuted() {
    assertThat(refute(OUTPUT)).isEmpty();
  }

  @Test
  void waitingThreadsAreNoUnknownSentence() {
    assertThat(refute(OUTPUT.replace("1 goroutine", "2 threads"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          read returned 0              | read returned 5              | false headline
          4.000 s  n1                  | 4.001 s  n1                  | false row
          n1 → c2 read_ok              | n0 → c2 read_ok              | false row
          read_ok value=0              | write_ok value=0             | false row
          read_ok value=0              | read_ok value=1              | false row
          read_ok value=0              | read_ok sum=0                | false row
          value=[…,3]                  | value=[…,2]                  | false row
          error 20                     | error 22                     | false row
          add delta=3                  | add delta=3 DROPPED          | false row
          add delta=3                  | add delta=3 NO REPLY         | false row
          add delta=3                  | add delta=3 NOT DELIVERED    | false row
          add delta=3                  | add delta=3 OVERTAKEN        | false row
          delta=1 NOT DELIVERED        | delta=1                      | false row
          [n0] cut from [n1]           | [n1] cut from [n2]           | false row
          n0 is killed                 | n0 is paused                 | false row
          held [1,2,3]                 | held [1,2]                   | false fact: (1)
          that n0 had                  | that n1 had                  | false fact: (2)
          the only message             | both messages                | false fact: (3)
          sent after 1.000             | sent after 0.500             | false fact: (3)
          killed at 2.000              | killed at 3.000              | false fact: (4)
          received 1 add               | received 2 add               | false fact: (5)
          KeyError: total              | TypeError: total             | false fact: (6)
          NO REPLY (5)                 | NO REPLY                     | unmarked fact: (5)
          after it had sent            | because it had sent          | unknown sentence
          """)
  void doctoredExplanationIsRefuted(String original, String doctored, String complaint) {
    assertThat(refute(OUTPUT.replace(original, doctored)))
        .anyMatch(line -> line.startsWith(complaint));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Until then, no node had sent a message to another node or to a store.
          Between the add and the read, no message between servers contained 3.
          n1 replied with error 20 after it had received an error with that code from seq-kv.
          n1 had received 3 from n0 before it replied to the read without it.
          n1 was still catching up: its read_ok has 3, which no message had brought to it before 3.000 s.
          This read_ok of n1 has no in_reply_to.
          Of 8 messages between servers, 3 had the type gossip.
          While c2 waited for its reply, other servers sent 2 errors to n1.
          0 exceeds 2^53, above which a double cannot hold every integer.
          """)
  void addedFalseFactIsRefuted(String sentence) {
    String output =
        OUTPUT
            .replace("read_ok value=0", "read_ok value=0 (7)")
            .replace("At the end", "(7) " + sentence + "\nAt the end");
    assertThat(refute(output)).containsExactly("false fact: (7) " + sentence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "messages":[0]            | true
          "messages":"5,0"          | true
          "id":"n0-7","messages":[] | false
          "id":"n7-0","messages":[] | false
          "seen":{"n0":true}        | false
          "load":0.5                | false
          "size":0                  | false
          """)
  void digitsOfAnIdentifierAreNoReceivedValue(String fields, boolean isTrue) {
    String events =
        """
        1 delivered n0 n1 {"type":"gossip",%s}
        2 delivered c2 n1 {"type":"read","msg_id":1}
        2 delivered n1 c2 {"type":"read_ok","in_reply_to":1,"messages":[]}
        """
            .formatted(fields);
    String fact = "(1) n1 had received 0 from n0 before it replied to the read without it.";
    String output =
        """
        lost: a value is missing

         1.000 s  n0 → n1 gossip (1)
         2.000 s  c2 → n1 read
                  n1 → c2 read_ok messages=[]

        """
            + fact;

    assertThat(refute(output, events))
        .isEqualTo(isTrue ? List.of() : List.of("false fact: " + fact));
  }

  @ParameterizedTest
  @CsvSource({"the only message, true", "both messages, false"})
  void numberUnderAnotherKeyIsNotTheValue(String amount, boolean isTrue) {
    String events =
        """
        1 delivered c1 n0 {"type":"txn","msg_id":1}
        1 dropped n0 n1 {"type":"copy","write":{"key":0,"value":1}}
        1 dropped n0 n1 {"type":"copy","write":{"key":8,"value":10,"node":0,"position":1}}
        2 delivered c2 n1 {"type":"read","msg_id":1}
        """;
    String output =
        """
        lost: a value is missing

         1.000 s  c1 → n0 txn
                  n0 → n1 copy DROPPED (1)
         2.000 s  c2 → n1 read

        (1) Between the txn and the read, the network dropped %s to n1 that
            contained 1 with key 0. None was sent after 1.000 s.
        """
            .formatted(amount);

    assertThat(refute(output, events).isEmpty()).isEqualTo(isTrue);
  }

  @ParameterizedTest
  @CsvSource({"4, 0, true", "0, 0, false", "4, 5, false"})
  void lateValueFirstArrivesAfterTheRequest(int earlier, int later, boolean isTrue) {
    String events =
        """
        1 delivered n0 n1 {"type":"gossip","messages":[%d]}
        2 delivered c2 n1 {"type":"read","msg_id":1}
        3 delivered n0 n1 {"type":"gossip","messages":[%d]}
        4 delivered n1 c2 {"type":"read_ok","in_reply_to":1,"messages":[]}
        """
            .formatted(earlier, later);
    String fact =
        "(1) n1 was still catching up: no message had brought it 0 before the read began.";
    String output =
        """
        lost: a value is missing

         2.000 s  c2 → n1 read
         3.000 s  n0 → n1 gossip (1)
         4.000 s  n1 → c2 read_ok messages=[]

        """;

    assertThat(refute(output + fact, events))
        .isEqualTo(isTrue ? List.of() : List.of("false fact: " + fact));
  }

  @Test
  void offsetIsNoReceivedValue() {
    String events =
        """
        1 delivered n0 n1 {"type":"send","msg_id":1,"key":"1","msg":2}
        1 delivered n1 n0 {"type":"send_ok","in_reply_to":1,"offset":1}
        2 delivered c2 n0 {"type":"poll","msg_id":1}
        2 delivered n0 c2 {"type":"poll_ok","in_reply_to":1,"msgs":{}}
        """;
    String fact =
        "(1) n0 had received 1 with key 1 from n1 before it replied to the poll without it.";
    String output =
        """
        lost: a value is missing

         1.000 s  n1 → n0 send_ok offset=1 (1)
         2.000 s  n0 → c2 poll_ok msgs={}

        """;

    assertThat(refute(output + fact, events)).containsExactly("false fact: " + fact);
  }

  @Test
  void sizeInAStoreIsNoReceivedValue() {
    String events =
        """
        1 delivered c2 n0 {"type":"poll","msg_id":1}
        1 delivered n0 lin-kv {"type":"read","msg_id":1,"key":"size/7"}
        1 delivered lin-kv n0 {"type":"read_ok","in_reply_to":1,"value":1}
        2 delivered n0 c2 {"type":"poll_ok","in_reply_to":1,"msgs":{}}
        """;
    String fact =
        "(1) n0 had received 1 with key 7 from lin-kv before it replied to the poll without it.";
    String output =
        """
        lost: a value is missing

         1.000 s  lin-kv → n0 read_ok value=1 (1)
         2.000 s  n0 → c2 poll_ok msgs={}

        """;

    assertThat(refute(output + fact, events)).containsExactly("false fact: " + fact);
  }

  @Test
  void outputWithoutAnExplanationCannotBeChecked() {
    assertThatThrownBy(() -> refute("part    verdict\n1-echo  valid\n"))
        .hasMessage("the output has no explanation");
  }

  private static List<String> refute(String output) {
    return refute(output, EVENTS);
  }

  private static List<String> refute(String output, String events) {
    List<String> trace = new ArrayList<>();
    for (String event : events.lines().toList()) {
      String[] parts = event.split(" ", 3);
      String start = "{\"time\":%s000000000,\"id\":%d,\"event\":".formatted(parts[0], trace.size());
      if (parts[2].startsWith("\"")) {
        trace.add(start + "\"%s\",%s}".formatted(parts[1], parts[2]));
        continue;
      }
      Object[] message = parts[2].split(" ", 3);
      trace.add(
          start
              + "\"sent\",\"message\":{\"src\":\"%s\",\"dest\":\"%s\",\"body\":%s}}"
                  .formatted(message));
      if (!parts[1].equals("sent")) {
        trace.add(start + "\"%s\"}".formatted(parts[1]));
      }
    }
    return Refuter.refute(output.lines().toList(), trace);
  }
}
