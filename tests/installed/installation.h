#pragma once

// A fixture that installs and runs HA Lab as an end user would. It installs into an empty prefix, and runs programs as
// an unprivileged user in an empty home folder. The source and build folders are hidden if mount namespaces are
// available.

#include "oracle/processes.h"

#include <QDir>

#include <unistd.h>

namespace halab::test {

/// Returns a program's stdout followed by its stderr.
inline QString combinedOutput(const Ran& result) { return QString::fromUtf8(result.out + result.err); }

class TemporaryInstallation {
public:
    TemporaryInstallation()
    {
        for (const auto& folder : {prefix(), home()})
            QDir().mkpath(folder);
        // A QTemporaryDir is private to its owner, but the program runs as another user.
        const auto worldReadable =
            QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner | QFile::ReadOther | QFile::ExeOther;
        QFile::setPermissions(m_folder.path(), worldReadable);
        QFile::setPermissions(home(), worldReadable | QFile::WriteOther);
        m_installResult = run("cmake", {"--install", buildDir(), "--strip", "--prefix", prefix()}, 60'000);
        m_canHideSources = run("unshare", unshareArguments("true", {})).code == 0;
        if (!m_canHideSources)
            qWarning("no mount namespace here: the sources stay in reach of what is tested");
    }

    /// Returns the exit code and output of `cmake --install`.
    const Ran& installResult() const { return m_installResult; }

    static QString sourceDir() { return qEnvironmentVariable("HALAB_SOURCE_DIR"); }
    static QString buildDir() { return QDir::cleanPath(qEnvironmentVariable("HALAB_BIN_DIR") + "/.."); }
    QString prefix() const { return m_folder.path() + "/root"; }
    QString home() const { return m_folder.path() + "/home"; }
    QString program() const { return prefix() + "/bin/halab"; }
    QString readInstalledFile(const QString& path) const
    {
        QFile file(prefix() + "/" + path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

    /// Runs a program as the unprivileged user and waits for it to exit.
    Ran runAsUser(const QString& program, const QStringList& arguments, int timeoutMs = 60'000) const
    {
        const auto [launcher, launcherArguments] = commandLine(program, arguments);
        return run(launcher, launcherArguments, timeoutMs);
    }

    /// Returns the launcher and arguments that runAsUser() uses, for starting a long-running program. The program
    /// inherits the launcher's process ID.
    std::pair<QString, QStringList> commandLine(const QString& program, const QStringList& arguments) const
    {
        if (m_canHideSources)
            return {"unshare", unshareArguments(program, arguments)};
        return {"env", envArguments(program, arguments)};
    }

private:
    /// Returns the arguments for `env` that run the program in a clean environment. If the test runs as root, the
    /// program runs as the user "nobody".
    QStringList envArguments(const QString& program, const QStringList& arguments) const
    {
        QStringList result{"-i", "-C", home(), "HOME=" + home(), "PATH=" + prefix() + "/bin:/usr/bin:/bin",
            "LANG=C.UTF-8", "QT_QPA_PLATFORM=offscreen"};
        if (::geteuid() == 0)
            result << "setpriv"
                   << "--reuid=65534"
                   << "--regid=65534"
                   << "--clear-groups";
        return result << program << arguments;
    }
    /// Returns the arguments for `unshare` that hide the build and source folders and then run the program. An empty
    /// tmpfs is mounted over each folder.
    QStringList unshareArguments(const QString& program, const QStringList& arguments) const
    {
        QStringList result{"--mount"};
        if (::geteuid() != 0)
            result << "--map-root-user";
        result << "sh"
               << "-ec"
               << R"(mount -t tmpfs none "$1"; mount -t tmpfs none "$2"; shift 2; exec env "$@")"
               << "sh" << buildDir() << sourceDir();
        return result << envArguments(program, arguments);
    }

    QTemporaryDir m_folder;
    Ran m_installResult;
    bool m_canHideSources = false;
};

} // namespace halab::test
