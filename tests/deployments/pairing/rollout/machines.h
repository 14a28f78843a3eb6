#pragma once

// Two machines as temporary folders, on which a test runs the commands of a rollout. See stand_in.sh.

#include "base/regex.h"
#include "oracle/processes.h"
#include "pairing/pair_inputs.h"

#include <QTemporaryDir>

#include <filesystem>
#include <fstream>
#include <sstream>
#include <sys/stat.h>

namespace halab::test {

class MockMachines {
public:
    /// The content, mode, owner and group of each file, by its path on the machine.
    using Snapshot = std::map<std::string, std::string>;

    /// Commands may name `systemFolders`, a regular expression such as "/etc", which then start at the machine's root.
    explicit MockMachines(const std::string& systemFolders)
        : m_systemPath(*Regex::compile("(?m)(^|[ '=])(" + systemFolders + ")"))
    {
        namespace fs = std::filesystem;
        for (const char* machine : {"/first", "/second"})
            for (const char* folder : {"/.state/running", "/home", "/etc/sysctl.d", "/etc/systemd/system"})
                fs::create_directories(m_base + machine + folder);
        fs::create_directory_symlink("first", root());
        fs::create_directory(m_base + "/bin");
        for (const char* name : {"amtool", "apt", "curl", "docker", "groupadd", "id", "promtool", "runuser", "seq",
                 "sleep", "ssh", "sudo", "sysctl", "systemctl", "timeout", "useradd"})
            fs::create_symlink(sourceFolder().toStdString() + "/tests/deployments/pairing/rollout/stand_in.sh",
                m_base + "/bin/" + name);
    }

    /// Returns the path at which each machine sees its own files.
    std::string root() const { return m_base + "/root"; }
    /// `machine` is "first", "second" or "packages", which `apt install` unpacks.
    std::string pathOn(const std::string& machine, const std::string& path) const
    {
        return m_base + "/" + machine + path;
    }

    void write(const std::string& machine, const std::string& path, const std::string& text, mode_t mode = 0644) const
    {
        const std::filesystem::path file = pathOn(machine, path);
        std::filesystem::create_directories(file.parent_path());
        std::ofstream(file) << text;
        ::chmod(file.c_str(), mode);
    }
    std::string read(const std::string& machine, const std::string& path) const
    {
        std::ostringstream out;
        out << std::ifstream(pathOn(machine, path)).rdbuf();
        return out.str();
    }

    Snapshot snapshot(const std::string& machine) const
    {
        Snapshot out;
        const std::string start = pathOn(machine, "");
        for (const auto& entry : std::filesystem::recursive_directory_iterator(start)) {
            const std::string path = entry.path().string().substr(start.size());
            struct stat status { };
            if (!entry.is_regular_file() || path.contains("/.halab-backup/") ||
                (path.starts_with("/.state/") && !path.starts_with("/.state/running/")) ||
                ::stat(entry.path().c_str(), &status) != 0)
                continue;
            out[path] = read(machine, path) + " mode " + std::to_string(status.st_mode) + " owner " +
                std::to_string(status.st_uid) + ":" + std::to_string(status.st_gid);
        }
        return out;
    }

    /// Runs shell commands in `folder` of the first machine, or at home on the second. Returns the output of a failure.
    std::string run(const std::string& commands, const std::string& folder, bool isOnSecond = false) const
    {
        const std::string script = read("first", folder + "/pair.sh");
        if (!script.empty())
            write("first", folder + "/pair.sh", atRoot(script));
        const std::string setUp = "export MACHINES=" + m_base + " HOME=" + root() + "/home PATH=" + m_base +
            "/bin:$PATH; cd \"$HOME/..$1\" && ";
        const Ran ran = test::run("sh",
            {"-c", QString::fromStdString(setUp + (isOnSecond ? "ssh -n second" : "sh -c") + " \"$0\" </dev/null 2>&1"),
                QString::fromStdString("set -e\n" + atRoot(commands)), QString::fromStdString(folder)},
            5 * hangLimit);
        if (!script.empty())
            write("first", folder + "/pair.sh", script);
        return ran.code == 0 && !ran.out.contains("STOP") ? "" : commands + "\n" + ran.out.toStdString();
    }

private:
    std::string atRoot(const std::string& text) const
    {
        return m_systemPath.replaceAll(text, "${1}" + root() + "${2}");
    }

    QTemporaryDir m_folder;
    std::string m_base = QFileInfo(m_folder.path()).canonicalFilePath().toStdString();
    Regex m_systemPath;
};

} // namespace halab::test
