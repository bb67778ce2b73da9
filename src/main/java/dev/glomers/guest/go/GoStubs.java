package dev.glomers.guest.go;

import static dev.glomers.guest.wasm.Opcodes.CALL;
import static dev.glomers.guest.wasm.Opcodes.DROP;
import static dev.glomers.guest.wasm.Opcodes.END;
import static dev.glomers.guest.wasm.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.Opcodes.I32_EQZ;
import static dev.glomers.guest.wasm.Opcodes.IF;
import static dev.glomers.guest.wasm.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.Opcodes.NO_RESULT;

import dev.glomers.guest.wasm.ByteOutput;
import dev.glomers.guest.wasm.WasmBinary;
import java.util.regex.Pattern;

/**
 * Makes a Go module report the requests that Go's standard library answers without a call to the
 * host. WASI has no way to start a program, for example, so {@code os/exec} fails by itself. The
 * engine has to know of such a request, because a failure that follows it proves no bug.
 *
 * <p>Each such function first calls {@code fd_write} with a negative descriptor, which identifies
 * the request, and with the address of its arguments. A new import would be clearer, but it would
 * change the index of every function. {@code refusals.mjs} receives these calls.
 */
public final class GoStubs {
  /** The index of the global variable that holds the top of the goroutine's stack. */
  private static final int STACK_POINTER = 0;

  /** The kinds of request, with their functions. {@code refusals.mjs} has the same order. */
  private enum Request {
    ENVIRONMENT_VARIABLE("syscall\\.Getenv"),
    PROGRAM("os_exec\\.(LookPath|__Cmd_\\.Start)|syscall\\.StartProcess"),
    CONNECTION("net\\.(Dial\\w*|__Dialer_\\.Dial\\w*|(__Resolver_\\.)?Lookup(Host|IP\\w*))"),
    NETWORK_INTERFACES("net\\.Interface(s|Addrs|ByIndex|ByName)"),
    TIME_ZONE("time\\.loadLocation"),
    SYSTEM_CALL("syscall\\.((Raw)?Syscall6?|Socket|Pipe|Dup2?|(C|Fc|Lc)hown|Getrlimit)");

    private final Pattern functions;

    Request(String functions) {
      this.functions = Pattern.compile(functions);
    }
  }

  private GoStubs() {}

  /** Must follow the edits that expect an intact prologue. */
  public static void reportCalls(WasmBinary module) {
    int descriptor = 0;
    for (Request request : Request.values()) {
      module.prependCode(request.functions.asMatchPredicate(), report(module, --descriptor));
    }
  }

  /** Returns the code with which a function reports that it is being called. */
  static ByteOutput report(WasmBinary module, int descriptor) {
    int fdWrite =
        module.imports().stream().map(WasmBinary.Import::name).toList().indexOf("fd_write");
    if (fdWrite < 0) {
      return new ByteOutput();
    }
    // Local variable 0 is 0 if the function is being called, rather than resumed in the middle.
    return new ByteOutput()
        .bytes(LOCAL_GET, 0, I32_EQZ, IF, NO_RESULT, I32_CONST)
        .signed(descriptor)
        .bytes(GLOBAL_GET, STACK_POINTER, I32_CONST, 0, I32_CONST, 0, CALL)
        .unsigned(fdWrite)
        .bytes(DROP, END);
  }
}
