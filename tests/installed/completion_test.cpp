#include "installed/installation.h"
#include "support/registry.h"

using namespace halab::test;

/// Tests tab completion in the real bash, fish and zsh. All three get their candidates from the halab program.
class InstalledCompletionTest : public QObject {
    Q_OBJECT

    TemporaryInstallation m_installation;

    /// Returns a script for `shell` that prints the completions of $LINE, one per line. $SHARE is the installed share
    /// folder.
    static QString completionScript(const QString& shell)
    {
        if (shell == "bash")
            return R"(source "$SHARE/bash-completion/completions/halab"
                COMP_LINE=$LINE COMP_POINT=${#LINE}
                _halab halab
                printf '%s\n' "${COMPREPLY[@]}")";
        if (shell == "fish")
            return R"(source "$SHARE/fish/vendor_completions.d/halab.fish"
                complete -C "$LINE" | string replace -r '\t.*' '')";
        // zsh completes only at a prompt, so this starts one in a pseudo-terminal. ^X prints the completed line.
        return R"(zmodload zsh/zpty
            zpty shell 'TERM=dumb PS1= zsh -f -i'
            zpty -w shell 'fpath=($SHARE/zsh/site-functions $fpath); autoload -Uz compinit; compinit -u -D
                show() { print -r "<<${BUFFER% }>>" }; zle -N show; bindkey "^I" complete-word "^X" show; print REA""DY'
            zpty -r shell out '*READY*'
            zpty -n -w shell "$LINE"$'\t\x18'
            zpty -r shell out '*>>*'
            print -r -- ${${${out##*<<}%%>>*}##* })";
    }

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(m_installation.installResult().code == 0, qPrintable(combinedOutput(m_installation.installResult())));
    }

    void completesCommandLine_data()
    {
        QTest::addColumn<QString>("shell");
        QTest::addColumn<QString>("line");
        QTest::addColumn<QStringList>("expectedCompletions");
        const auto addRow = [](const char* shell, const char* line, const QStringList& expected) {
            QTest::newRow(qPrintable(QString("%1: %2").arg(shell, line))) << shell << line << expected;
        };
        addRow("bash", "halab gr", {"grade"});
        addRow("bash", "halab silence-s", {"silence-sync"});
        addRow("bash", "halab --th", {"--theme"});
        addRow("bash", "halab run lose-o", {"lose-one-prometheus"});
        addRow("bash", "halab run --ru", {"--runtime"});
        addRow("bash", "halab run --runtime s", {"simulated"});
        addRow("bash", "halab run --runtime=s", {"simulated"}); // bash replaces only what follows the =
        addRow("bash", "halab run silence-sync --timing ", {"classroom", "workshop"});
        addRow("bash", "halab grade silence-sync lose-o", {"lose-one-prometheus"});
        addRow("bash", "halab prometheus --web.enable-a", {"--web.enable-admin-api"});
        addRow("bash", "halab alertmanager --no-cluster.th", {"--no-cluster.thorough-gossip"});
        addRow("bash", "halab test r", {"rules"});
        addRow("bash", "halab test n", {"notifications"});
        addRow("bash", "halab test notifications --con", {"--config.file"});
        addRow("bash", "halab run ./no-such-lab", {});
        addRow("fish", "halab run --runtime=s", {"--runtime=simulated"});
        addRow("fish", "halab prometheus --config.file /etc/os-r", {"/etc/os-release"}); // falls back to file names
        addRow("zsh", "halab run lose-o", {"lose-one-prometheus"});
        addRow("zsh", "halab prometheus --config.file /etc/os-r", {"/etc/os-release"});
    }
    void completesCommandLine()
    {
        QFETCH(QString, shell);
        QFETCH(QString, line);
        QFETCH(QStringList, expectedCompletions);
        if (findInstalledProgram(shell).isEmpty())
            QSKIP(qPrintable(shell + " is not installed"));
        const auto share = m_installation.prefix() + "/share";
        const auto result =
            m_installation.runAsUser("env", {"LINE=" + line, "SHARE=" + share, shell, "-c", completionScript(shell)});
        auto candidates = QString::fromUtf8(result.out).split('\n', Qt::SkipEmptyParts);
        candidates.sort();
        QVERIFY2(candidates == expectedCompletions, qPrintable(combinedOutput(result)));
    }
};

HALAB_TEST(InstalledCompletionTest, "completion")
#include "completion_test.moc"
