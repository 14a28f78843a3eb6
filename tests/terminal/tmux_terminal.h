#pragma once

// A shell in a real pseudo-terminal of 80×24. tmux emulates the terminal, so a test reads the screen as a student does.

#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

namespace halab::test {

class TmuxTerminal {
public:
    static constexpr int timeoutMs = 60'000; ///< Only catches a hang.

    TmuxTerminal()
    {
        auto environment = QProcessEnvironment::systemEnvironment();
        for (const char* name : {"HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "TMPDIR"})
            environment.insert(name, m_home.path());
        environment.insert("PATH", environment.value("HALAB_BIN_DIR") + ':' + environment.value("PATH"));
        environment.insert("LC_ALL", "C.UTF-8");
        for (const char* name : {"TMUX", "VISUAL", "INPUTRC", "ENV"})
            environment.remove(name);
        m_tmux.setProcessEnvironment(environment);
        m_tmux.setWorkingDirectory(m_home.path());
        // A shell without line editing leaves the terminal's settings as a program has left them.
        tmux({"new", "-d", "-x", "80", "-y", "24", "env PS1='shell$ ' bash --norc --noediting"});
    }
    ~TmuxTerminal() { tmux({"kill-server"}); }
    TmuxTerminal(const TmuxTerminal&) = delete;
    TmuxTerminal& operator=(const TmuxTerminal&) = delete;

    QString filePath(const QString& name) const { return m_home.filePath(name); }
    void type(const QString& text) { tmux({"send-keys", "-l", "--", text}); }
    /// Presses a key with a name of tmux, such as "Enter", "Up" or "C-c".
    void press(const QString& key) { tmux({"send-keys", key}); }
    void enter(const QString& line)
    {
        type(line);
        press("Enter");
    }
    void pasteFile(const QString& name, bool isBracketed)
    {
        tmux({"load-buffer", filePath(name)});
        tmux({"paste-buffer", isBracketed ? "-dp" : "-d"});
    }
    void resize(int columns) { tmux({"resize-window", "-x", QString::number(columns), "-y", "24"}); }

    QString screen() { return tmux({"capture-pane", "-p"}).trimmed(); }
    QString lastRow() { return screen().section(u'\n', -1); }
    /// Returns all that was printed. Rows that the terminal itself had to wrap are joined again.
    QStringList allLines() { return tmux({"capture-pane", "-p", "-J", "-S", "-"}).split(u'\n'); }

    /// Waits until the 24 rows contain `text`, wherever its lines break.
    [[nodiscard]] bool waitFor(const QString& text)
    {
        return QTest::qWaitFor([&] { return screen().simplified().contains(text); }, timeoutMs);
    }
    /// Waits until the screen ends with `text`, wherever its lines break.
    [[nodiscard]] bool waitForEnd(const QString& text)
    {
        return QTest::qWaitFor([&] { return screen().simplified().endsWith(text); }, timeoutMs);
    }

private:
    QString tmux(const QStringList& arguments)
    {
        m_tmux.start("tmux", QStringList{"-u", "-f", "/dev/null", "-S", m_home.filePath("tmux")} + arguments);
        m_tmux.waitForFinished();
        return QString::fromUtf8(m_tmux.readAllStandardOutput());
    }

    QTemporaryDir m_home;
    QProcess m_tmux;
};

} // namespace halab::test
