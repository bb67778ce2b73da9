package dev.glomers.guest.go;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.simulation.network.ThreadDump.Stack;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoroutineDumpTest {
  private static final String LIBRARY = "github.com/jepsen-io/maelstrom/demo/go.";

  private static Optional<ThreadDump> parse(String stacks) {
    GoroutineDump dump = new GoroutineDump();
    ("SIGQUIT: quit\nPC=0x40a6ec m=0 sigcode=0\n\n" + stacks).lines().forEach(dump::accept);
    return dump.result();
  }

  /** Returns a stack in which the program's function {@code work} has called another function. */
  private static String stack(String state, String calledFunction) {
    return """
    goroutine 7 [%s]:
    %s(0x1)
    \t/usr/local/go/src/runtime/sema.go:95 +0x25
    main.work()
    \t/home/me/node/main.go:12 +0x1d
    """
        .formatted(state, calledFunction.replace("library.", LIBRARY));
  }

  @Test
  void stackOfAHandlerKeepsOnlyTheInnermostFramesOfTheProgram() {
    String stacks =
        """
        goroutine 1 gp=0xc0000021c0 m=0 mp=0x6152a0 [syscall]:
        syscall.Read(...)
        \t/usr/local/go/src/syscall/syscall_unix.go:183
        %1$s(*Node).Run(0xc0001a2000)
        \t/go/pkg/mod/maelstrom/node.go:79 +0x99 fp=0xc0001b3ec0 sp=0xc0001b3d50 pc=0x4e4499

        goroutine 5 gp=0xc00019c1e0 m=nil [sync.Mutex.Lock, 2 minutes]:
        sync.(*Mutex).Lock(...)
        \t/usr/local/go/src/sync/mutex.go:46
        example.org/node/store.(*Set).Add(0xc0001a4000, {0xc000012345, 0x2})
        \t/home/me/my node/store/set.go:58 +0x34
        main.(*server).broadcast-fm({0x1})
        \t/home/me/my node/main.go:30 +0x46
        main.main.func1()
        \t/home/me/my node/main.go:9 +0x46
        %1$s(*Node).handleMessage(0xc0001a2000)
        \t/go/pkg/mod/maelstrom/node.go:151 +0x8a
        created by %1$s(*Node).Run in goroutine 1
        \t/go/pkg/mod/maelstrom/node.go:127 +0x4bb
        """
            .formatted(LIBRARY);
    List<SourceLine> lines =
        List.of(
            new SourceLine("/home/me/my node/store/set.go", 58),
            new SourceLine("/home/me/my node/main.go", 30));
    Stack stack = new Stack(true, Activity.WAITS_FOR_LOCK, new Origin(Origin.NO_CAUSE, lines));
    assertThat(parse(stacks)).contains(new ThreadDump(List.of(stack)));
  }

  @ParameterizedTest
  @CsvSource({
    "sync.RWMutex.RLock,       sync.(*RWMutex).RLock,   WAITS_FOR_LOCK",
    "semacquire,               sync.(*Mutex).Lock,      WAITS_FOR_LOCK",
    "semacquire,               sync.(*WaitGroup).Wait,  WAITS_FOR_THREADS",
    "select,                   library.(*Node).SyncRPC, WAITS_FOR_REPLY",
    "select,                   runtime.selectgo,        WAITS_TO_RECEIVE",
    "chan receive,             runtime.chanrecv1,       WAITS_TO_RECEIVE",
    "chan send,                runtime.chansend1,       WAITS_TO_SEND",
    "chan send (nil chan),     runtime.chansend1,       WAITS_ON_NIL_CHANNEL",
    "sleep,                    time.Sleep,              SLEEPS",
    "sync.Mutex.Lock,          log.(*Logger).output,    RUNS",
    "runnable,                 encoding/json.Marshal,   RUNS"
  })
  void activityFollowsFromTheStateAndTheCalledFunction(
      String state, String calledFunction, Activity activity) {
    assertThat(parse(stack(state, calledFunction)).orElseThrow().stacks())
        .extracting(Stack::activity)
        .containsExactly(activity);
  }

  @Test
  void dumpIsDiscardedIfAGoroutineIsBlockedByOurPipe() {
    assertThat(parse(stack("syscall", "syscall.Write"))).isEmpty();
  }

  @Test
  void stackOfAPanicIsNoDump() {
    GoroutineDump dump = new GoroutineDump();

    assertThat(stack("running", "panic").lines()).noneMatch(dump::accept);
    assertThat(dump.result()).isEmpty();
  }
}
