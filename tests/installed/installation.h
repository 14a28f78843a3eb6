#pragma once

// A fixture that tests HA Lab as an end user has it: installed into an empty prefix, and run by an unprivileged user
// from an empty home folder, with the source and build folders hidden.

#include "oracle/processes.h"

#include <QDir>

#include <unistd.h>

namespace halab::test {

/// Returns a program's stdout followed by its stderr.
inline QString said(const Ran& ran) { return QString::fromUtf8(ran.out + ran.err); }

class Installation {
public:
    Installation()
    {
        for (const auto& folder : {root(), home()})
            QDir().mkpath(folder);
        // A QTemporaryDir is private to its owner, but the program runs as another user.
        const auto everybody =
            QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner | QFile::ReadOther | QFile::ExeOther;
        QFile::setPermissions(m_folder.path(), everybody);
        QFile::setPermissions(home(), everybody | QFile::WriteOther);
        m_made = run("cmake", {"--install", build(), "--strip", "--prefix", root()}, 60'000);
        m_hides = run("unshare", unshared("true", {})).code == 0;
        if (!m_hides)
            qWarning("no mount namespace here: the sources stay in reach of what is tested");
    }

    /// Returns the exit code and output of `cmake --install`.
    const Ran& made() const { return m_made; }

    static QString sources() { return qEnvironmentVariable("HALAB_SOURCE_DIR"); }
    static QString build() { return QDir::cleanPath(qEnvironmentVariable("HALAB_BIN_DIR") + "/.."); }
    QString root() const { return m_folder.path() + "/root"; }
    QString home() const { return m_folder.path() + "/home"; }
    QString program() const { return root() + "/bin/halab"; }
    QString read(const QString& path) const
    {
        QFile file(root() + "/" + path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

    /// Runs a program as the unprivileged user and waits for it to exit.
    Ran play(const QString& program, const QStringList& arguments, int milliseconds = 60'000) const
    {
        const auto [first, rest] = command(program, arguments);
        return run(first, rest, milliseconds);
    }

    /// Returns the launcher and arguments that runAsUser() uses, for starting a long-running program. The program
    /// inherits the launcher's process ID.
    std::pair<QString, QStringList> command(const QString& program, const QStringList& arguments) const
    {
        if (m_hides)
            return {"unshare", unshared(program, arguments)};
        return {"env", asUser(program, arguments)};
    }

private:
    /// Returns the arguments for `env` that run the program in a clean environment, as nobody if we are root.
    QStringList asUser(const QString& program, const QStringList& arguments) const
    {
        QStringList words{"-i", "-C", home(), "HOME=" + home(), "PATH=" + root() + "/bin:/usr/bin:/bin", "LANG=C.UTF-8",
            "QT_QPA_PLATFORM=offscreen"};
        if (::geteuid() == 0)
            words << "setpriv"
                  << "--reuid=65534"
                  << "--regid=65534"
                  << "--clear-groups";
        return words << program << arguments;
    }
    /// Returns the arguments for `unshare` that run the program with empty folders mounted over the build and the
    /// sources.
    QStringList unshared(const QString& program, const QStringList& arguments) const
    {
        QStringList words{"--mount"};
        if (::geteuid() != 0)
            words << "--map-root-user";
        words << "sh"
              << "-ec"
              << R"(mount -t tmpfs none "$1"; mount -t tmpfs none "$2"; shift 2; exec env "$@")"
              << "sh" << build() << sources();
        return words << asUser(program, arguments);
    }

    QTemporaryDir m_folder;
    Ran m_made;
    bool m_hides = false;
};

} // namespace halab::test
