package dev.glomers.guest.go.edit;

import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.WasmBinary;
import java.util.regex.Pattern;

/**
 * Makes a Go module report the requests that Go's standard library refuses without a call to the
 * host. WASI has no way to start a program, for example, so {@code os/exec} fails by itself. The
 * engine has to know of such a request, because the run then has no verdict. The module also
 * reports the calls that decide whether a failure is in doubt.
 */
final class GoRefusals {
  /** The kinds of request, with their functions. {@code adapter.mjs} has the same descriptors. */
  private enum Request {
    ENVIRONMENT_VARIABLE(-1, "syscall\\.Getenv"),
    PROGRAM(-2, "os_exec\\.(LookPath|__Cmd_\\.Start)|syscall\\.StartProcess"),
    CONNECTION(-3, "net\\.(Dial\\w*|__Dialer_\\.Dial\\w*|(__Resolver_\\.)?Lookup(Host|IP\\w*))"),
    NETWORK_INTERFACES(-4, "net\\.Interface(s|Addrs|ByIndex|ByName)"),
    TIME_ZONE(-5, "time\\.loadLocation"),
    SYSTEM_CALL(-6, "syscall\\.((Raw)?Syscall6?|Socket|Pipe|Dup2?|(C|Fc|Lc)hown|Getrlimit)"),
    WHOLE_ENVIRONMENT(-7, "syscall\\.Environ"),
    PORT(-8, "net\\.(__ListenConfig_\\.)?Listen\\w*"),
    PANIC(-9, "runtime\\.startpanic_m");

    private final int descriptor;
    private final Pattern functions;

    Request(int descriptor, String functions) {
      this.descriptor = descriptor;
      this.functions = Pattern.compile(functions);
    }
  }

  private GoRefusals() {}

  /** Edits a module whose {@link GoAbi} is known. */
  static void addTo(WasmBinary module) {
    for (Request request : Request.values()) {
      ByteOutput report = GoAbi.reportCall(module, request.descriptor);
      module.functions().stream()
          .filter(function -> request.functions.matcher(function.name()).matches())
          .forEach(function -> function.insert(0, report));
    }
  }
}
