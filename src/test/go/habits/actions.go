package main

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"runtime"
	"time"
)

const logName = "habit.log"

// actions maps each name to a function that takes the operand. The Rust node has the same actions,
// as far as its standard library allows.
var actions = map[string]func(operand string) error{
	// The operand is a log file.
	"create":          func(path string) error { return logTo(path, os.O_RDWR|os.O_CREATE|os.O_TRUNC) },
	"append":          appendTo,
	"append-existing": func(path string) error { return logTo(path, os.O_WRONLY|os.O_APPEND) },
	"create-new":      createNew,
	"replace":         func(path string) error { _ = os.Remove(path); return createNew(path) },
	"rotate":          func(path string) error { _ = os.Rename(path, path+".1"); return appendTo(path) },
	"link":            logWithLink,

	// The operand is the directory of a log.
	"mkdir":          func(path string) error { return logIn(path, os.Mkdir(path, 0o755)) },
	"mkdir-all":      func(path string) error { return logIn(path, os.MkdirAll(path, 0o755)) },
	"mkdir-or-exist": makeDirectoryThatMayExist,
	"stat-mkdir":     makeDirectoryIfMissing,
	"stat":           func(path string) error { return logIn(path, errorOf(os.Stat(path))) },
	"clear":          clearDirectory,
	"prune":          pruneLogs,
	"chdir":          func(path string) error { return logIn(".", os.Chdir(path)) },

	// The program finds the place of its log by itself.
	"log-in-cwd":        func(string) error { return logIn(os.Getwd()) },
	"log-in-temp":       func(string) error { return logIn(os.MkdirTemp("", "habit")) },
	"log-as-temp":       func(string) error { return errorOf(os.CreateTemp("", "habit-*.log")) },
	"log-in-cache":      logInCache,
	"log-by-source":     func(string) error { return logIn(sourceDirectory(), nil) },
	"log-by-executable": logByExecutable,

	// State and configuration. A setting that is present makes the nodes issue the same IDs.
	"save":           saveAtomically,
	"touch":          touch,
	"read":           func(path string) error { return errorOf(os.ReadFile(path)) },
	"read-by-source": func(name string) error { return errorOf(os.ReadFile(sourceDirectory() + "/" + name)) },
	"setting-file":   func(path string) error { return spoilIDsIf(errorOf(os.ReadFile(path)) == nil) },
	"setting-files":  readSettingsDirectory,
	"setting":        func(name string) error { return spoilIDsIf(os.Getenv(name) != "") },
	"variable":       func(name string) error { return require(os.Getenv(name) != "") },
	"variables":      func(string) error { return require(len(os.Environ()) > 0) },

	// The user, the host and the time
	"user":       func(string) error { return errorOf(user.Current()) },
	"user-by-id": func(id string) error { return errorOf(user.LookupId(id)) },
	"hostname":   func(string) error { return errorOf(os.Hostname()) },
	"zone":       func(name string) error { return errorOf(time.LoadLocation(name)) },
	"local-time": func(string) error { return require(time.Now().Local().Year() > 1970) },
	"unix":       func(string) error { return require(runtime.GOARCH != "wasm") },
	"unix-or-2":  exitWith2UnlessOnUnix,
	"panic":      func(string) error { panic("planted") },
	"piped":      requirePipe,
	"run":        func(program string) error { return exec.Command(program).Run() },

	// The sources of IDs
	"id-from-pid":    func(string) error { return useIDPrefix(os.Getpid(), nil) },
	"id-from-host":   func(string) error { return useIDPrefix(os.Hostname()) },
	"id-from-file":   func(path string) error { return useIDPrefix(os.ReadFile(path)) },
	"id-from-link":   func(path string) error { return useIDPrefix(os.Readlink(path)) },
	"id-from-random": useRandomIDPrefix,
	"id-from-lock":   func(path string) error { return useFreeSlot(path, createNew) },
	"id-from-mkdir": func(path string) error {
		return useFreeSlot(path, func(slot string) error { return os.Mkdir(slot, 0o755) })
	},
	"id-from-lock-directory": func(path string) error {
		return useFreeSlot(path, func(slot string) error {
			if err := os.Mkdir(slot, 0o755); err != nil {
				return err
			}
			return appendTo(slot + "/log")
		})
	},
	"id-with-files": func(path string) error {
		os.Mkdir(path, 0o755)
		return os.WriteFile(path+"/state", nil, 0o644)
	},
	"id-with-temp": func(string) error { return errorOf(os.CreateTemp("", "habit-*.lock")) },
	"id-with-logs": makeDirectoryThatMayExist,
	"id-with-state": func(path string) error {
		return errors.Join(os.MkdirAll(path, 0o755), os.WriteFile(path+"/state", nil, 0o644))
	},
}

func logTo(path string, flags int) error {
	file, err := os.OpenFile(path, flags, 0o644)
	if err == nil {
		log.SetOutput(file)
	}
	return err
}

func appendTo(path string) error {
	return logTo(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND)
}

func createNew(path string) error {
	return logTo(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL)
}

// logIn opens a log in a directory, unless the search for that directory has failed.
func logIn(directory string, err error) error {
	if err != nil {
		return err
	}
	return appendTo(filepath.Join(directory, logName))
}

// logWithLink keeps a link to the latest log, and goes on without the link if it has to.
func logWithLink(path string) error {
	err := appendTo(fmt.Sprint(path, ".", os.Getpid()))
	_ = os.Remove(path)
	_ = os.Symlink(fmt.Sprint(path, ".", os.Getpid()), path)
	return err
}

func makeDirectoryThatMayExist(path string) error {
	if err := os.Mkdir(path, 0o755); !errors.Is(err, fs.ErrExist) {
		return logIn(path, err)
	}
	return logIn(path, nil)
}

func makeDirectoryIfMissing(path string) error {
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return logIn(path, os.Mkdir(path, 0o755))
	}
	return logIn(path, nil)
}

func clearDirectory(path string) error {
	return logIn(path, errors.Join(os.RemoveAll(path), os.Mkdir(path, 0o755)))
}

func pruneLogs(path string) error {
	return logIn(path, errors.Join(os.MkdirAll(path, 0o755), errorOf(os.ReadDir(path))))
}

func logInCache(string) error {
	cache, err := os.UserCacheDir()
	return logIn(cache, errors.Join(err, os.MkdirAll(cache, 0o755)))
}

func sourceDirectory() string {
	_, source, _, _ := runtime.Caller(0)
	return filepath.Dir(source)
}

func logByExecutable(string) error {
	executable, err := os.Executable()
	return logIn(filepath.Dir(executable), err)
}

func saveAtomically(path string) error {
	draft := fmt.Sprint(path, ".", os.Getpid())
	defer os.Remove(draft)
	return errors.Join(os.WriteFile(draft, []byte("state"), 0o644), os.Rename(draft, path))
}

func touch(path string) error {
	return errors.Join(appendTo(path), os.Chtimes(path, time.Now(), time.Now()))
}

func readSettingsDirectory(path string) error {
	files, _ := os.ReadDir(path)
	return spoilIDsIf(len(files) > 0)
}

func spoilIDsIf(isSet bool) error {
	if isSet {
		return useIDPrefix("same", nil)
	}
	return nil
}

func requirePipe(string) error {
	stdin, err := os.Stdin.Stat()
	return require(err == nil && stdin.Mode()&fs.ModeNamedPipe != 0)
}

// exitWith2UnlessOnUnix gives up with the status that a panic has too.
func exitWith2UnlessOnUnix(string) error {
	if runtime.GOARCH == "wasm" {
		os.Exit(2)
	}
	return nil
}

// useFreeSlot takes the first number whose path no other process of this machine has created.
func useFreeSlot(prefix string, create func(path string) error) error {
	for slot := 0; ; slot++ {
		if err := create(fmt.Sprint(prefix, slot)); !errors.Is(err, fs.ErrExist) {
			return useIDPrefix(slot, err)
		}
	}
}

func useRandomIDPrefix(string) error {
	bytes := make([]byte, 16)
	_, err := rand.Read(bytes)
	return useIDPrefix(bytes, err)
}

func useIDPrefix[T any](prefix T, err error) error {
	idPrefix = func(string) string { return fmt.Sprint(prefix) }
	return err
}

func errorOf[T any](_ T, err error) error {
	return err
}

func require(condition bool) error {
	if !condition {
		return errors.New("the surroundings are not as expected")
	}
	return nil
}
