package dev.glomers.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.node.RealJournal;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.simulation.network.ActiveFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A differential test of recovery. It applies the same seeded appends, compactions and damage to a
 * real journal file and to a simulated disk, and compares what the two recover, log and refuse.
 */
class DiskRecoveryTest {
  private static final int STARTS_PER_SEED = 4;

  private enum Outcome {
    STARTS_SILENTLY,
    LOGS_TRUNCATION,
    REFUSES
  }

  enum Damage {
    NONE,
    MISSING_FILE,
    OLDER_COPY,
    EMPTY_FILE,
    CUT_IN_HEADER,
    CUT_BETWEEN_RECORDS,
    CUT_IN_RECORD,
    FLIP_IN_HEADER,
    FLIP_IN_LAST_RECORD,
    FLIP_IN_EARLIER_RECORD,
    FLIPS_IN_SEVERAL_RECORDS
  }

  private record Recovery(Outcome outcome, List<Json> records) {
    static Recovery refused() {
      return new Recovery(Outcome.REFUSES, List.of());
    }

    static Recovery started(List<Json> records, List<String> log) {
      boolean logged = log.stream().anyMatch(line -> line.contains("truncating the journal"));
      return new Recovery(logged ? Outcome.LOGS_TRUNCATION : Outcome.STARTS_SILENTLY, records);
    }
  }

  private record Backup(Path file, List<Json> records) {}

  /** Returns the outcomes that the manual gives in "Recovery from a damaged journal". */
  private static Set<Outcome> documentedOutcomes(Damage damage) {
    return switch (damage) {
      case NONE, MISSING_FILE, OLDER_COPY, CUT_BETWEEN_RECORDS -> Set.of(Outcome.STARTS_SILENTLY);
      case CUT_IN_RECORD, FLIP_IN_LAST_RECORD -> Set.of(Outcome.LOGS_TRUNCATION);
      case EMPTY_FILE, CUT_IN_HEADER, FLIP_IN_HEADER, FLIP_IN_EARLIER_RECORD ->
          Set.of(Outcome.REFUSES);
      case FLIPS_IN_SEVERAL_RECORDS -> Set.of(Outcome.LOGS_TRUNCATION, Outcome.REFUSES);
    };
  }

  @ParameterizedTest
  @EnumSource
  void realAndSimulatedDisksRecoverAlike(Damage damage, @TempDir Path directory)
      throws IOException {
    Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);
    int seeds = Suite.choose(20, 40, 200);
    for (int seed = 0; seed < seeds; seed++) {
      DiskPair disks = new DiskPair(directory.resolve(seed + ".journal"), seed);
      Outcome outcome = disks.runProcess();
      for (int start = 1; start < STARTS_PER_SEED && outcome != Outcome.REFUSES; start++) {
        disks.apply(damage);
        outcome = disks.runProcess();
        outcomes.add(outcome);
      }
    }
    assertThat(outcomes).isEqualTo(documentedOutcomes(damage));
  }

  /** A real journal file and a simulated disk that undergo the same changes. */
  private static final class DiskPair {
    private final Path path;
    private final long seed;
    private final SplittableRandom random;
    private final TestScheduler scheduler = new TestScheduler();
    private final SimulatedJournal journal = new SimulatedJournal();
    private final List<String> crashes = new ArrayList<>();
    private final List<String> simulatedLog = new ArrayList<>();
    private final List<Backup> backups = new ArrayList<>();
    private final SimulatedDisk disk;

    DiskPair(Path path, long seed) {
      this.path = path;
      this.seed = seed;
      random = new SplittableRandom(seed);
      disk =
          new SimulatedDisk(
              journal, new ActiveFaults(), random.split(), crashes::add, simulatedLog::add);
    }

    /** Starts a process on each disk, compares the recoveries, writes, and kills the processes. */
    Outcome runProcess() throws IOException {
      try (RealJournal real = new RealJournal()) {
        Storage simulated = disk.storage(scheduler);
        Recovery recovery = recoverReal(real);
        assertThat(recoverSimulated(simulated)).as("seed %d", seed).isEqualTo(recovery);
        if (recovery.outcome() != Outcome.REFUSES) {
          // Some kinds of damage need two records.
          do {
            takeBackup();
            write(real, simulated);
          } while (journal.validPrefixSize() < 2 || random.nextBoolean());
        }
        disk.onProcessKilled();
        return recovery.outcome();
      }
    }

    private Recovery recoverReal(RealJournal real) throws IOException {
      List<Json> records = new ArrayList<>();
      List<String> log = new ArrayList<>();
      try {
        real.open(path, records::add, log::add);
        return Recovery.started(records, log);
      } catch (StorageException e) {
        return Recovery.refused();
      }
    }

    private Recovery recoverSimulated(Storage simulated) {
      List<Json> records = new ArrayList<>();
      simulatedLog.clear();
      simulated.open("n0", records::add);
      scheduler.advance(Duration.ofSeconds(1));
      return crashes.isEmpty() ? Recovery.started(records, simulatedLog) : Recovery.refused();
    }

    private void write(RealJournal real, Storage simulated) throws IOException {
      List<Json> records =
          random
              .ints(random.nextInt(4), 0, 700)
              .mapToObj(length -> Json.of("x".repeat(length)))
              .toList();
      if (random.nextInt(3) == 0) {
        real.replace(records);
        simulated.replace(records);
      } else {
        real.append(records);
        simulated.append(records);
      }
      scheduler.advance(Duration.ofSeconds(1));
    }

    private void takeBackup() throws IOException {
      Path copy = Files.copy(path, path.resolveSibling(seed + ".backup" + backups.size()));
      backups.add(new Backup(copy, journal.validPrefix()));
    }

    void apply(Damage damage) throws IOException {
      List<Json> records = journal.validPrefix();
      int last = records.size() - 1;
      int index = random.nextInt(records.size());
      int headerSize = offsetOf(records, 0);
      switch (damage) {
        case NONE -> {}
        case MISSING_FILE -> {
          Files.delete(path);
          journal.truncate(0);
        }
        case OLDER_COPY -> {
          Backup backup = backups.get(random.nextInt(backups.size()));
          Files.write(path, Files.readAllBytes(backup.file()));
          journal.truncate(0);
          journal.append(backup.records());
        }
        case EMPTY_FILE, CUT_IN_HEADER -> {
          cutFile(damage == Damage.EMPTY_FILE ? 0 : random.nextInt(1, headerSize));
          journal.truncate(0);
          journal.damageHeader();
        }
        case CUT_BETWEEN_RECORDS -> {
          cutFile(offsetOf(records, index));
          journal.truncate(index);
        }
        case CUT_IN_RECORD -> {
          cutFile(random.nextInt(offsetOf(records, index) + 1, offsetOf(records, index + 1)));
          journal.truncate(index);
          journal.appendTorn(records.get(index));
        }
        case FLIP_IN_HEADER -> {
          flipBit(random.nextInt(headerSize));
          journal.damageHeader();
        }
        case FLIP_IN_LAST_RECORD -> damageRecord(records, last);
        case FLIP_IN_EARLIER_RECORD -> damageRecord(records, random.nextInt(last));
        case FLIPS_IN_SEVERAL_RECORDS -> {
          damageRecord(records, random.nextInt(last));
          damageRecord(records, last);
        }
      }
    }

    private void damageRecord(List<Json> records, int index) throws IOException {
      flipBit(random.nextInt(offsetOf(records, index), offsetOf(records, index + 1)));
      journal.damageRecord(index);
    }

    private static int offsetOf(List<Json> records, int index) {
      return RealJournal.fileSize(records.subList(0, index));
    }

    private void cutFile(int size) throws IOException {
      Files.write(path, Arrays.copyOf(Files.readAllBytes(path), size));
    }

    private void flipBit(int offset) throws IOException {
      byte[] bytes = Files.readAllBytes(path);
      bytes[offset] = (byte) (bytes[offset] ^ (1 << random.nextInt(8)));
      Files.write(path, bytes);
    }
  }
}
