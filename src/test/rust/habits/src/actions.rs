//! The actions of the Go node, as far as Rust's standard library has them.

use std::collections::hash_map::RandomState;
use std::fs::{self, File, OpenOptions};
use std::hash::BuildHasher;
use std::io::{self, ErrorKind, Write};
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};
use std::{env, process};

const SOURCE_DIRECTORY: &str = env!("CARGO_MANIFEST_DIR");

#[derive(Default)]
pub struct Node {
    log: Option<File>,

    /// Takes the place of the node's name in its IDs.
    pub id_prefix: Option<String>,
}

impl Node {
    pub fn log(&mut self, line: &str) {
        if let Some(file) = &mut self.log {
            writeln!(file, "{line}").unwrap();
        }
    }

    pub fn perform(&mut self, action: &str, operand: &str) -> io::Result<()> {
        let path = Path::new(operand);
        match action {
            // The operand is a log file.
            "create" => self.log_to(File::create(path)),
            "append" => self.append_to(path),
            "append-existing" => self.log_to(OpenOptions::new().append(true).open(path)),
            "create-new" => self.log_to(File::create_new(path)),
            "replace" => {
                let _ = fs::remove_file(path);
                self.log_to(File::create_new(path))
            }
            "rotate" => {
                let _ = fs::rename(path, format!("{operand}.1"));
                self.append_to(path)
            }

            // The operand is the directory of a log.
            "mkdir" => fs::create_dir(path).and_then(|()| self.log_in(path)),
            "mkdir-all" => fs::create_dir_all(path).and_then(|()| self.log_in(path)),
            "mkdir-or-exist" => match fs::create_dir(path) {
                Err(error) if error.kind() != ErrorKind::AlreadyExists => Err(error),
                _ => self.log_in(path),
            },
            "stat-mkdir" => {
                if !path.exists() {
                    fs::create_dir(path)?;
                }
                self.log_in(path)
            }
            "stat" => self.log_in(&fs::canonicalize(path)?),
            "clear" => {
                let _ = fs::remove_dir_all(path);
                fs::create_dir(path)?;
                self.log_in(path)
            }
            "prune" => {
                fs::create_dir_all(path)?;
                fs::read_dir(path)?.try_for_each(|entry| fs::remove_file(entry?.path()))?;
                self.log_in(path)
            }
            "chdir" => env::set_current_dir(path).and_then(|()| self.log_in(Path::new("."))),

            // The program finds the place of its log by itself.
            "log-in-cwd" => self.log_in(&env::current_dir()?),
            "log-in-temp" => self.log_in(&env::temp_dir()),
            "log-by-source" => self.log_in(Path::new(SOURCE_DIRECTORY)),
            "log-by-executable" => self.log_in(env::current_exe()?.parent().unwrap()),

            // State and configuration. A setting that is present makes the nodes issue the same IDs.
            "save" => {
                let draft = format!("{operand}.{}", process::id());
                fs::write(&draft, "state")?;
                fs::rename(&draft, path)
            }
            "touch" => File::create(path)?.set_modified(SystemTime::now()),
            "read" => fs::read(path).map(drop),
            "read-by-source" => fs::read(Path::new(SOURCE_DIRECTORY).join(path)).map(drop),
            "setting-file" => self.spoil_ids_if(fs::read(path).is_ok()),
            "setting-files" => {
                self.spoil_ids_if(fs::read_dir(path).is_ok_and(|all| all.count() > 0))
            }
            "setting" => self.spoil_ids_if(env::var(operand).is_ok()),
            "variable" => require(env::var(operand).is_ok()),
            "variables" => require(env::vars().count() > 0),

            // The host and the time
            "local-time" => require(SystemTime::now() > UNIX_EPOCH),
            "unix" => require(cfg!(unix)),
            "run" => process::Command::new(operand).status().map(drop),

            // The sources of IDs
            "id-from-pid" => self.use_id_prefix(process::id()),
            "id-from-file" => {
                self.use_id_prefix(fs::read_to_string(path).unwrap_or_default().trim())
            }
            "id-from-mkdir" => {
                let is_free = |slot: &u32| fs::create_dir(format!("{operand}{slot}")).is_ok();
                self.use_id_prefix((0..).find(is_free).unwrap())
            }
            "id-with-logs" => fs::create_dir_all(path),
            "id-from-random" => self.use_id_prefix(RandomState::new().hash_one(0)),
            _ => panic!("there is no action {action}"),
        }
    }

    fn log_to(&mut self, file: io::Result<File>) -> io::Result<()> {
        self.log = Some(file?);
        Ok(())
    }

    fn append_to(&mut self, path: &Path) -> io::Result<()> {
        self.log_to(OpenOptions::new().create(true).append(true).open(path))
    }

    fn log_in(&mut self, directory: &Path) -> io::Result<()> {
        self.append_to(&directory.join("habit.log"))
    }

    fn spoil_ids_if(&mut self, is_set: bool) -> io::Result<()> {
        if is_set {
            self.use_id_prefix("same")?;
        }
        Ok(())
    }

    fn use_id_prefix(&mut self, prefix: impl ToString) -> io::Result<()> {
        self.id_prefix = Some(prefix.to_string());
        Ok(())
    }
}

fn require(condition: bool) -> io::Result<()> {
    match condition {
        true => Ok(()),
        false => Err(io::Error::other("the surroundings are not as expected")),
    }
}
